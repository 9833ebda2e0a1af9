//! The menu *More*, with the entries that present, print and export a run.

use super::{Entry, Menu, MenuAction, entry};
use crate::views::DrawnView;
use partitura_lesson::ViewId;

partitura_format::table! {
    /// An entry of the menu *More*, with its label and its note.
    pub enum MoreEntry: [&'static str; 2] {
        /// Opens the terminal with Kafka's command-line tools.
        Console = ["Console", "Type kafka-topics, kafka-console-producer and Kafka's other tools against this cluster."],
        /// Shows the run as slides.
        Present = ["Present (P)", "Large type for a projector. A remote control leads through the lesson."],
        /// Opens the calculator.
        Sizing = ["How big a cluster?", "A calculator for partitions, brokers, disks and cost, filled in from this run."],
        /// Opens the dialog that reads the description of a real cluster.
        Cluster = ["Import a cluster", "Paste the output of kafka-topics --describe, and crash one of its brokers."],
        /// Opens the files that build this design on a real Kafka.
        RealKafka = ["Export to a real Kafka", "The commands for its topics, its client settings, and a compose file."],
        /// Opens the browser's print dialog.
        Print = ["Print", "Picture, step and metrics on one page."],
        /// Puts an `<iframe>` of this run on the clipboard.
        Embed = ["Copy the embed code", "An iframe for slides or a web page."],
        /// Puts a PNG of the open view on the clipboard.
        CopyPicture = ["Copy the picture", ""],
        /// Downloads the open view as shapes and text.
        Svg = ["Picture as SVG", ""],
        /// Downloads the open view as pixels.
        Png = ["Picture as PNG", ""],
        /// Plays the whole run again, and downloads its metrics.
        Metrics = ["Metrics as CSV", "One line for each second of the run."],
        /// Plays the whole run again, and downloads its events.
        Trace = ["Trace as JSON Lines", "Every event of the run, with its cause."],
        /// Downloads the app as one HTML file.
        Page = ["Save the page as one file", "It opens without a network."],
    }
}

/// Builds the menu *More*. Entries that do not apply to the open `view` are disabled.
pub fn menu(view: ViewId) -> Menu {
    let to_entry = |more_entry: MoreEntry| {
        let [label, note] = more_entry.row();
        let needs_picture = matches!(more_entry, MoreEntry::CopyPicture | MoreEntry::Svg | MoreEntry::Png);
        let entry = Entry {
            heading: (more_entry == MoreEntry::Svg).then_some("Download"),
            ..entry(label, note, MenuAction::MoreEntry(more_entry))
        };
        let entry = entry.unless(
            needs_picture && DrawnView::of(view).is_none(),
            "This view is a table, and no picture.",
        );
        entry.unless(
            more_entry == MoreEntry::Print && !view.is_of_the_run(),
            "This view has no picture of the run.",
        )
    };
    Menu {
        title: "More".to_owned(),
        entries: MoreEntry::ALL.into_iter().map(to_entry).collect(),
    }
}
