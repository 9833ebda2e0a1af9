//! Turns the remedies for a bottleneck into trials: the same run with other settings.

use super::result::Trial;
use partitura_engine::setup::Scope;
use partitura_engine::sim::Focus;
use partitura_run::Run;
use partitura_run::derived::symptom::{Bottleneck, Remedy};

/// Returns a trial for each remedy for `bottleneck`. A trial may exceed the limits of a run.
pub(super) fn remedies(run: &Run, bottleneck: &Bottleneck) -> Vec<Trial> {
    let focus = run.world().on(bottleneck.topic, bottleneck.group);
    let remedies = bottleneck.remedies(run.world()).into_iter();
    remedies.filter_map(|remedy| trial(run, focus, remedy)).collect()
}

/// Builds the trial that applies a remedy to the topic and group in `focus`. A trial is a second run with other
/// settings, for comparison. `None` if it would change nothing, or has an invalid value.
fn trial(run: &Run, focus: Focus, remedy: Remedy) -> Option<Trial> {
    let is_shown = (run.focus().topic, run.focus().group) == (focus.topic, focus.group);
    let mut settings = Vec::new();
    let mut after = Vec::new();
    let mut before = Vec::new();
    for (setting, value) in remedy.settings {
        // The bottleneck may be in a topic or a group other than the one shown. Then the setting must name it.
        let scoped = match setting.scope() {
            Scope::Topic if !is_shown => setting.of(&focus.topic().name),
            Scope::Group if !is_shown => setting.of(focus.group().name()),
            _ => run.scoped(setting),
        };
        let value = setting.canonical(&value).ok()?;
        let current = run.value_of(&scoped);
        if value != current {
            after.push(setting.label_with(&value));
            before.push(setting.label_with(&current));
            settings.push((scoped, value));
        }
    }
    if settings.is_empty() {
        return None;
    }
    let mut trial = Trial::new(&after.join(", "), &before.join(", "), settings);
    trial.about = format!("Trade-off: {}", remedy.kind.trade_off());
    Some(trial)
}

#[cfg(test)]
mod tests {
    use crate::panel::result::trials;
    use partitura_run::plan::link::Link;
    use partitura_run::{Plan, Run};

    fn played(plan: Plan) -> Run {
        let mut run = Run::open(plan).unwrap();
        assert!(run.advance_to(12_000_000, || true));
        run
    }

    #[test]
    fn the_first_trial_follows_the_advice_and_keeps_the_cluster() {
        for (parts, advice, title) in [
            ("rate=100;processing.ms=22;keys=hot:80", "Salt", "salt"),
            ("rate=120;processing.ms=33;consumers=6", "Add workers", "workers"),
        ] {
            let link = Link::parse(&format!("v1;scenario=empty-cluster;{parts}")).0;
            let run = played(link.plan(link.lesson()));
            let bottleneck = run.bottleneck().expect(parts);
            let first = trials(run.plan(), &run, Some(&bottleneck)).remove(0).title;
            assert!(bottleneck.cause.advice().starts_with(advice), "{parts}");
            assert!(first.contains(title) && !first.contains("partitions"), "{first}");
        }
    }

    #[test]
    fn each_trial_that_is_offered_ends_the_bottleneck() {
        for parts in [
            "processing.ms=40;@3=rate:100;@3=keys:hot:60;@3=key:subject",
            "rate=120;processing.ms=33;consumers=6",
            "rate=60;processing.ms=25;consumers=1",
            "rate=20;poison=offset:1:5",
            "rate=160;broker.records.per.second=100;key=none;partitioner.class=round-robin",
            "rate=20;more.groups=billing:1:100",
        ] {
            let (link, problems) = Link::parse(&format!("v1;scenario=empty-cluster;{parts}"));
            assert_eq!(problems, []);
            let run = played(link.plan(link.lesson()));
            let offered = trials(run.plan(), &run, Some(&run.bottleneck().expect(parts)));
            assert!(!offered.is_empty(), "{parts}");
            for trial in offered {
                assert!(trial.about.starts_with("Trade-off: "), "{parts} with {}", trial.title);
                let remedied = played(trial.plan(run.plan()).unwrap());
                assert_eq!(remedied.bottleneck(), None, "{parts} with {}", trial.title);
            }
        }
    }
}
