//! The menu *More*: the ways to a projector, to slides, to paper and into files.

use super::{Does, Entry, Menu, entry};

partitura_run::table! {
    /// An entry, with its label and its note.
    pub enum Outlet: [&'static str; 2] {
        Console = ["Console", "Type kafka-topics, kafka-console-producer and Kafka's other tools against this cluster."],
        Present = ["Present (P)", "Large type for a projector. A remote control leads through the lesson."],
        Sizing = ["How big a cluster?", "A calculator for partitions, brokers, disks and cost, filled in from this run."],
        Cluster = ["Your cluster", "Paste what Kafka's tools print, and see what fails with each broker."],
        Print = ["Print", "Picture, step and figures on one page."],
        Embed = ["Copy the embed code", "An iframe for slides or a web page."],
        CopyPicture = ["Copy the picture", ""],
        Svg = ["Picture as SVG", ""],
        Png = ["Picture as PNG", ""],
        Figures = ["Figures as CSV", "One line for each second of the run."],
        Trace = ["Trace as JSON Lines", "Every event of the run, with its cause."],
        Page = ["Save the page as one file", "It opens without a network."],
    }
}

/// `has_picture` says whether the open room shows the run.
pub fn menu(has_picture: bool) -> Menu {
    let one = |outlet: Outlet| {
        let [label, note] = outlet.row();
        let needs_picture = matches!(outlet, Outlet::Print | Outlet::CopyPicture | Outlet::Svg | Outlet::Png);
        let entry = Entry {
            heading: (outlet == Outlet::Svg).then_some("Download"),
            ..entry(label, note, Does::Outlet(outlet))
        };
        entry.unless(needs_picture && !has_picture, "This tab has no picture of the run.")
    };
    Menu {
        title: "More".to_owned(),
        entries: Outlet::ALL.into_iter().map(one).collect(),
    }
}
