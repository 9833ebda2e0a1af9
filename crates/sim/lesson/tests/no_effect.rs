//! A setting that is refused as without effect really has none.

use partitura_engine::base::SECOND;
use partitura_engine::setup::{ScopedSetting, Setting, SettingKind, Setup, settings_without_effect, validate};
use partitura_harness::TestSetup;
use partitura_lesson::{BUILT_IN, Scenario};
use rayon::prelude::*;

/// Values to try, of which the first valid one is taken.
fn other_values(setting: &Setting) -> Vec<String> {
    let values: &[&str] = match setting.kind {
        SettingKind::Choice(choices) => choices,
        _ => &["true", "false", "2", "200", "20000"],
    };
    let others = values.iter().filter(|value| **value != setting.default());
    others.map(|value| (*value).to_owned()).collect()
}

/// The setup with another value for each setting that is said to have no effect in it, and the number of these.
fn with_idle_settings_changed(mut setup: Setup) -> (Setup, usize) {
    let mut count = 0;
    for scoped in Setting::all().map(ScopedSetting::from) {
        let changed = other_values(scoped.setting).into_iter().find_map(|value| {
            let mut changed = setup.clone();
            scoped.apply(&value, &mut changed).ok()?;
            (scoped.check_effect(&changed).is_err() && validate(&changed).is_ok()).then_some(changed)
        });
        if let Some(changed) = changed {
            (setup, count) = (changed, count + 1);
        }
    }
    (setup, count)
}

fn digest(setup: &Setup) -> String {
    let world = TestSetup::from(setup.clone()).play(15 * SECOND);
    format!("{:?}", world.trace().digest())
}

#[test]
fn no_lesson_has_a_setting_without_effect() {
    let idle = BUILT_IN.iter().flat_map(|(id, _)| {
        let found = settings_without_effect(&Scenario::built_in(id).unwrap().setup);
        found.into_iter().map(move |(_, reason)| format!("{id}: {reason}"))
    });
    assert_eq!(idle.collect::<Vec<_>>(), [""; 0]);
}

mod sweep {
    use super::*;

    #[test]
    fn settings_that_are_said_to_have_no_effect_change_no_lesson() {
        let differs = |id: &&str| {
            let setup = Scenario::built_in(id).unwrap().setup;
            let (changed, count) = with_idle_settings_changed(setup.clone());
            assert!(count >= 20, "{id}: {count}");
            digest(&changed) != digest(&setup)
        };
        let changed: Vec<&str> = BUILT_IN.map(|(id, _)| id).into_par_iter().filter(differs).collect();
        assert_eq!(changed, [""; 0]);
    }
}
