//! Resolves the highlights of a lesson step to elements of the page.

use super::StepMark;
use crate::palette::Palette;
use crate::target::Target;
use partitura_engine::base::{BrokerId, Dictionary, Offset};
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::observe::ClusterView;
use partitura_lesson::{self as lesson, Pointer, Step};
use partitura_run::RecordName;

/// The elements of the page that a lesson step highlights.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Highlights {
    /// The elements of the picture that the step highlights at any time of its clip.
    pub targets: Vec<Target>,
    /// The labels that the step currently shows beside its targets.
    pub labels: Vec<(Target, String)>,
    /// Whether the step highlights the panel *Read*.
    pub page: bool,
    /// Whether the step highlights the panel *Result*.
    pub ledger: bool,
    /// Whether the step highlights the whole timeline below the picture.
    pub timeline: bool,
    /// Whether the step highlights the clock of virtual time.
    pub clock: bool,
    /// Whether the step is about a share group, which *Flow* then shows.
    pub share_groups: bool,
    /// All highlighted records, each with its label while that is shown.
    pub records: Vec<(RecordName, Option<String>)>,
    /// The names of the highlighted settings.
    pub settings: Vec<&'static str>,
    /// The step's highlights in the picture, at any time of its clip.
    pub marks: Vec<StepMark>,
    /// Whether a lesson's author is picking an element to highlight.
    pub is_marking: bool,
}

/// Returns the highlights of a step while its question is open, without any that reveal the answer. Only the replicas
/// and offsets of a step in the view *Log* stay, unlabelled, because the question needs them.
pub fn before_the_answer(step: &Step) -> Vec<Pointer> {
    if step.view != Some("log") {
        return Vec::new();
    }
    let is_in_a_log =
        |pointer: &&Pointer| matches!(pointer.target, lesson::Target::Replica(..) | lesson::Target::Offset(..));
    let needed = step.highlight.iter().filter(is_in_a_log);
    needed
        .map(|pointer| Pointer {
            label: None,
            ..pointer.clone()
        })
        .collect()
}

/// Returns the highlights of a step after the user has used its control. Labels are dropped because they may now be
/// false, and records and offsets because they may now be different.
pub fn after_a_change(pointers: &[Pointer]) -> Vec<Pointer> {
    let stays = |pointer: &&Pointer| !matches!(pointer.target, lesson::Target::Record(..) | lesson::Target::Offset(..));
    let unlabelled = |pointer: &Pointer| Pointer {
        label: None,
        ..pointer.clone()
    };
    pointers.iter().filter(stays).map(unlabelled).collect()
}

/// Resolves the highlights of a step at the time of `view`, and omits elements that do not exist yet.
pub fn resolve_highlights(
    pointers: &[Pointer],
    view: &ClusterView,
    producer: &ProducerConfig,
    (texts, palette): (&Dictionary, &Palette),
) -> Highlights {
    let partitions = view.routing.partitions;
    let index_of = |partition: &lesson::PartitionRef| partition.index(partitions, producer);
    let mut highlights = Highlights::default();
    for Pointer { target, label, during } in pointers {
        // Translate the lesson's target into an element of the picture, if it is one.
        let in_picture = match target {
            lesson::Target::Partition(partition) => Some(Target::Partition(index_of(partition))),
            lesson::Target::Replica(partition, broker) => Some(Target::Replica(index_of(partition), BrokerId(*broker))),
            lesson::Target::Leader(partition) => Some(Target::Leader(index_of(partition))),
            lesson::Target::HighWatermark(partition) => Some(Target::HighWatermark(index_of(partition))),
            lesson::Target::Broker(broker) => Some(Target::Broker(BrokerId(*broker))),
            lesson::Target::Coordinator => view.group.coordinator.map(Target::Broker),
            lesson::Target::Producers | lesson::Target::Producer(_) => Some(Target::Producers),
            lesson::Target::Consumers | lesson::Target::Group => Some(Target::Group),
            lesson::Target::Consumer(number) => Some(Target::Consumer(*number)),
            lesson::Target::Offset(partition, offset) => Some(Target::Offset(index_of(partition), Offset(*offset))),
            lesson::Target::Key(key) => texts.find_key(key).map(Target::Key),
            _ => None,
        };
        // The parts of the page around the picture are highlighted by flags.
        match target {
            lesson::Target::Page => highlights.page = true,
            lesson::Target::Ledger => highlights.ledger = true,
            lesson::Target::Timeline => highlights.timeline = true,
            lesson::Target::Clock => highlights.clock = true,
            lesson::Target::ShareGroups => highlights.share_groups = true,
            lesson::Target::Setting(setting) => highlights.settings.push(setting.name),
            _ => {}
        }

        // Only elements of the picture get a mark, which finds its element by name. That is the canonical name, such as
        // `partition 3` for `partition of ad-1`. Keys, and targets without such a name, keep that of the lesson file.
        let name = match target {
            lesson::Target::Page
            | lesson::Target::Ledger
            | lesson::Target::Timeline
            | lesson::Target::Clock
            | lesson::Target::Setting(_) => None,
            _ => in_picture
                .filter(|target| !matches!(target, Target::Key(_)))
                .and_then(|target| target.mark_name(palette))
                .or_else(|| Some(target.to_string())),
        };

        // A highlight can be limited to a part of the clip. Outside of it, its target is still listed, but is not
        // marked.
        let is_active = during.contains(&view.now_us);
        if let Some(name) = name {
            highlights.marks.push(StepMark {
                target: target.to_string(),
                name: is_active.then_some(name),
                label: label.clone(),
            });
        }
        highlights.targets.extend(in_picture);
        let label = if is_active { label.clone() } else { None };
        highlights
            .records
            .extend(RecordName::from_target(target).map(|name| (name, label.clone())));
        highlights.labels.extend(in_picture.zip(label));
    }
    highlights
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_target_is_found_in_its_place() {
        let targets: Vec<Pointer> = ["broker 2", "coordinator", "page", "setting rate", "consumer 3"]
            .map(|target| Pointer {
                target: target.parse().unwrap(),
                label: (target == "broker 2").then(|| "the leader".to_owned()),
                during: 0..5,
            })
            .into();
        let mut view = ClusterView::default();
        let found = resolve_highlights(
            &targets,
            &view,
            &ProducerConfig::default(),
            (&Dictionary::default(), &Palette::default()),
        );
        assert_eq!(
            found.targets,
            [Target::Broker(BrokerId(2)), Target::Consumer(3)],
            "there is no coordinator yet"
        );
        assert_eq!(found.labels, [(Target::Broker(BrokerId(2)), "the leader".to_owned())]);
        assert!(found.page && !found.timeline);
        assert_eq!(found.settings, ["rate"]);
        (view.group.coordinator, view.now_us) = (Some(BrokerId(3)), 5);
        let found = resolve_highlights(
            &targets,
            &view,
            &ProducerConfig::default(),
            (&Dictionary::default(), &Palette::default()),
        );
        assert!(found.targets.contains(&Target::Broker(BrokerId(3))));
        assert!(found.labels.is_empty(), "their time is over");
        assert!(found.ringed_now().is_empty());
    }
}
