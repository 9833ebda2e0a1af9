//! The order and grouping of settings in the panel. Those of the stage come first, then those of the current view.
//! All others are folded.

use partitura_engine::setup::{Area, PanelSection, Setting};
use partitura_lesson::ViewId;
use partitura_run::controls::stage::StageTab;

/// Extra content of a section.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Below {
    /// No extra content.
    Nothing,
    /// The buttons that add and remove a topic.
    Topics,
    /// The form that sends one record.
    SendForm,
    /// The seed, which is not in the settings catalogue.
    Seed,
}

impl Below {
    /// Returns what the panel shows below the settings of a section.
    #[must_use]
    pub fn for_section(section: PanelSection) -> Self {
        match section {
            PanelSection::Cluster => Self::Topics,
            PanelSection::SingleRecord => Self::SendForm,
            PanelSection::Seed => Self::Seed,
            _ => Self::Nothing,
        }
    }
}

/// The sections that every view has, folded.
pub const ALWAYS: [PanelSection; 9] = [
    PanelSection::Cluster,
    PanelSection::Traffic,
    PanelSection::SingleRecord,
    PanelSection::ConsumerGroup,
    PanelSection::Producers,
    PanelSection::Capacity,
    PanelSection::ProcessingFailures,
    PanelSection::BrokerFailures,
    PanelSection::Seed,
];

/// The headings of the remaining settings, in display order.
const AREAS: [(Area, &str); 13] = [
    (Area::Cluster, "Brokers"),
    (Area::Topic, "Topic"),
    (Area::Log, "Log"),
    (Area::Workload, "Traffic"),
    (Area::Producers, "Producers"),
    (Area::Consumers, "Consumers"),
    (Area::Group, "Group"),
    (Area::Transactions, "Transactions"),
    (Area::Streams, "Stream processing"),
    (Area::Systems, "Around Kafka"),
    (Area::OtherBrokers, "Other brokers"),
    (Area::Network, "Network"),
    (Area::Run, "Run"),
];

/// The settings that the controls of a tab of the stage change.
pub fn of_stage(tab: StageTab) -> &'static [&'static Setting] {
    match tab {
        StageTab::Keys => &[
            Setting::RATE,
            Setting::KEYS,
            Setting::KEY,
            Setting::PARTITIONS,
            Setting::CONSUMERS,
            Setting::PROCESSING_MS,
        ],
        StageTab::Consumers => &[
            Setting::ENABLE_AUTO_COMMIT,
            Setting::COMMIT,
            Setting::PARTITION_ASSIGNMENT_STRATEGY,
        ],
        StageTab::Failover => &[
            Setting::ACKS,
            Setting::MIN_INSYNC_REPLICAS,
            Setting::REPLICATION_FACTOR,
            Setting::UNCLEAN_LEADER_ELECTION_ENABLE,
        ],
        StageTab::Retries => &[Setting::FAILURE_POLICY, Setting::RETRY_DELAYS_MS, Setting::DOWNSTREAM],
    }
}

fn is_of_stage(setting: &Setting) -> bool {
    StageTab::ALL.into_iter().any(|tab| of_stage(tab).contains(&setting))
}

/// The sections of a view: its own ones, then the common ones.
fn of(view_id: ViewId) -> impl Iterator<Item = PanelSection> {
    own(view_id).iter().copied().chain(ALWAYS)
}

/// The settings of a section in a view. A setting appears only in the first section that lists it.
pub fn rows(section: PanelSection, view_id: ViewId) -> impl Iterator<Item = &'static Setting> {
    let settings = section.settings().into_iter();
    settings.filter(move |setting| !is_of_stage(setting) && first_section(setting, view_id) == Some(section))
}

fn first_section(setting: &Setting, view_id: ViewId) -> Option<PanelSection> {
    of(view_id).find(|section| setting.is_in(*section))
}

/// The settings that no section of the view lists, by area. Empty areas are left out.
pub fn others(view_id: ViewId) -> impl Iterator<Item = (&'static str, Vec<&'static Setting>)> {
    let is_left = move |setting: &&Setting| {
        let has_a_form = [Setting::OWN_KEYS, Setting::OWN_WEIGHTS].contains(setting);
        !has_a_form && !is_of_stage(setting) && first_section(setting, view_id).is_none()
    };
    AREAS.iter().filter_map(move |(area, title)| {
        let rest: Vec<_> = Setting::all().filter(|s| s.area == *area).filter(is_left).collect();
        (!rest.is_empty()).then_some((*title, rest))
    })
}

/// Returns the sections of the settings panel that a view has in addition to the common ones.
pub fn own(view_id: ViewId) -> &'static [PanelSection] {
    use PanelSection as Section;
    match view_id {
        // A run offers each of these views only if it has the systems that the view shows.
        ViewId::OtherBrokers => &[Section::OtherBrokers],
        ViewId::Outbox | ViewId::Schemas => &[Section::Service],
        ViewId::Windows | ViewId::Join => &[Section::Streams],
        ViewId::Regions => &[Section::Regions],
        ViewId::Controllers | ViewId::Security => &[Section::Operations],
        ViewId::Log => &[Section::Retention, Section::Transactions, Section::Batches],
        ViewId::Groups => &[Section::Membership, Section::Commits],
        ViewId::Disks => &[Section::Flushing],
        ViewId::Clients => &[Section::Quotas, Section::TransactionalIds, Section::Zones],
        _ => &[],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_setting_appears_exactly_once_in_every_view() {
        for view_id in ViewId::ALL {
            let mut names: Vec<&str> = of(view_id).flat_map(|s| rows(s, view_id)).map(|s| s.name).collect();
            names.extend(others(view_id).flat_map(|(_, rest)| rest).map(|s| s.name));
            names.extend(StageTab::ALL.into_iter().flat_map(of_stage).map(|s| s.name));
            names.extend([Setting::OWN_KEYS.name, Setting::OWN_WEIGHTS.name]);
            names.sort_unstable();
            let mut all: Vec<&str> = Setting::all().map(|s| s.name).collect();
            all.sort_unstable();
            assert_eq!(names, all, "{view_id:?}");
        }
    }

    #[test]
    fn every_section_is_in_some_view() {
        for section in PanelSection::ALL {
            let is_shown = ViewId::ALL.into_iter().flat_map(of).any(|shown| shown == section);
            assert!(is_shown, "no view has {section:?}: add it to `ALWAYS` or `own`");
        }
    }

    #[test]
    fn a_setting_that_a_view_is_about_is_in_its_own_section() {
        let has_commits = |section| rows(section, ViewId::Groups).any(|s| s.name == "auto.commit.interval.ms");
        assert!(has_commits(PanelSection::Commits) && !ALWAYS.into_iter().any(has_commits));
    }
}
