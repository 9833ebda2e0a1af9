//! The sections of the settings panel. Each setting names its sections, and the page chooses those of a view.

use super::Setting;
use partitura_format::table;
use tiny_sort::stable::sort_by_key;

table! {
    /// A heading in the settings panel, with the most important settings of one subject.
    #[allow(missing_docs)] // The titles say it.
    pub enum PanelSection {
        Cluster = "Cluster and topic",
        Traffic = "Traffic",
        SingleRecord = "Single record",
        ConsumerGroup = "Consumer group",
        Producers = "Producers",
        Capacity = "Capacity and limits",
        ProcessingFailures = "Processing failures",
        BrokerFailures = "Broker failures",
        Seed = "Random seed",
        Operations = "Running it",
        OtherBrokers = "Other brokers",
        Service = "A service with a database",
        Streams = "Stream processing",
        Regions = "Two regions",
        Retention = "Retention and compaction",
        Transactions = "Transactions",
        Batches = "Batches",
        Membership = "Membership and assignment",
        Commits = "Commits and order",
        Flushing = "From memory to the disk",
        Quotas = "Quotas",
        TransactionalIds = "Transactional ids",
        Zones = "Zones",
    }
}

impl PanelSection {
    /// Returns the section's settings, the most important first.
    #[must_use]
    pub fn settings(self) -> Vec<&'static Setting> {
        let mut settings: Vec<&Setting> = Setting::all().filter(|setting| setting.is_in(self)).collect();
        sort_by_key(&mut settings, |setting| setting.row_in(self));
        settings
    }
}

impl Setting {
    /// Whether that section of the panel lists the setting.
    #[must_use]
    pub fn is_in(&self, section: PanelSection) -> bool {
        self.row_in(section).is_some()
    }

    fn row_in(&self, section: PanelSection) -> Option<u8> {
        let found = self.sections.iter().find(|(own, _)| *own == section);
        found.map(|(_, row)| *row)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_settings_have_the_same_row() {
        for section in PanelSection::ALL {
            for pair in section.settings().windows(2) {
                assert_ne!(pair[0].row_in(section), pair[1].row_in(section), "{pair:?}");
            }
        }
    }
}
