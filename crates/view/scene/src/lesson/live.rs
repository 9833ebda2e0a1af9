//! The small picture on the start page. It plays the free mode, in which a visitor makes a key hot, and salts it.

use crate::status_line::StatusLine;
use partitura_engine::base::Micros;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_lesson::{Scenario, Speed};
use partitura_run::Run;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::preset::Preset;
use partitura_run::derived::headline::HeadlineTone;
use partitura_run::plan::free_mode::FREE_MODE;
use partitura_run::plan::link::Link;
use partitura_run::playback::Playback;
use std::rc::Rc;

/// The id of the lesson that explains the picture. Previews of the site show it.
pub const LESSON: &str = "hot-partition";
/// The buttons below the picture.
pub const BUTTONS: [Preset; 2] = [Preset::HotKey, Preset::Salt];

/// The moment at which the picture begins. The rates of the keys have settled by then.
const START_US: Micros = 12_000_000;
/// How long the run goes on after the last press. Then it starts over, so that an open page does not fill the memory.
const IDLE_US: Micros = 90_000_000;
/// How far a still picture jumps after a press, to show its effect.
const EFFECT_US: Micros = 10_000_000;
/// The number of waiting records from which the caption speaks of a backlog.
const BACKLOG: u64 = 30;

/// The minimum picture width, in CSS pixels, at which keys show their names. A narrower container of at least
/// [`SCALED_WIDTH`] gets a picture of this width, scaled down.
const FULL_WIDTH: f64 = 660.0;
const SCALED_WIDTH: f64 = 460.0;

/// Returns the playback of the picture. `scenario` is that of the free mode. With `is_still`, it is paused.
///
/// # Errors
/// If `scenario` cannot be played.
pub fn playback(scenario: Scenario, is_still: bool) -> Result<Playback, String> {
    let plan = Link::parse(FREE_MODE).0.plan(Rc::new(scenario));
    let mut playback = Playback::new(Run::open(plan)?).without_scouts();
    playback.execute(Intent::Speed(Speed::Permille(1_000)));
    playback.go_to(START_US, !is_still);
    Ok(playback)
}

/// The one of [`BUTTONS`] that can be pressed now.
pub fn next_button(run: &Run) -> Preset {
    let is_hot = run.value(Setting::KEYS) != run.original_value(Setting::KEYS);
    if is_hot && !is_salted(run) {
        Preset::Salt
    } else {
        Preset::HotKey
    }
}

fn is_salted(run: &Run) -> bool {
    run.value(Setting::KEY) != run.original_value(Setting::KEY)
}

/// Presses a button. With `is_still`, the picture jumps to the effect instead of playing.
pub fn press(playback: &mut Playback, button: Preset, is_still: bool) {
    playback.execute(Intent::Try(button));
    if is_still {
        playback.execute(Intent::GoTo(playback.moment() + EFFECT_US));
    }
    playback.forget_versions();
}

/// Whether the picture has played for long without a press, and should start over.
pub fn is_idle(playback: &Playback) -> bool {
    let last = playback.run().plan().actions.last();
    playback.moment() > last.map_or(START_US, |action| action.at_us) + IDLE_US
}

/// Returns the factor that scales the picture down to a container that is `width` CSS pixels wide.
pub fn scale(width: f64) -> f64 {
    if width < SCALED_WIDTH {
        1.0
    } else {
        (width / FULL_WIDTH).min(1.0)
    }
}

/// Returns the size at which to draw the picture, in CSS pixels, so that it fills a container of the given size once it
/// is shrunk by [`scale`].
pub fn size((width, height): (f64, f64)) -> (f64, f64) {
    let scale = scale(width);
    ((width / scale).round(), (height / scale).floor())
}

/// Returns the caption of the demo on the start page, in which a visitor makes the key `book` hot, and then salts it.
pub fn caption(run: &Run) -> StatusLine {
    let has_backlog = Metric::UNPROCESSED.read(run.focus(), None, None) >= BACKLOG;
    let needs_salt = matches!(next_button(run), Preset::Salt);
    let (tone, text) = if needs_salt && has_backlog {
        (HeadlineTone::Bad, "book is hot: one consumer falls behind")
    } else if needs_salt {
        (HeadlineTone::Plain, "Most records now have the key book")
    } else if !is_salted(run) {
        (HeadlineTone::Plain, "Each key goes to one partition")
    } else if has_backlog {
        (HeadlineTone::Plain, "A random suffix spreads book's records")
    } else {
        (HeadlineTone::Good, "With the salt, all consumers keep up")
    };
    StatusLine {
        tone,
        ..StatusLine::plain(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::STAGE;

    #[test]
    fn the_hot_key_builds_a_backlog_and_the_salt_drains_it() {
        let mut playback = playback(Scenario::built_in(STAGE).unwrap(), true).unwrap();
        for (button, tone) in BUTTONS.into_iter().zip([HeadlineTone::Bad, HeadlineTone::Good]) {
            assert_eq!(next_button(playback.run()), button);
            press(&mut playback, button, true);
            playback.frame(0, || true);
            let lag = Metric::UNPROCESSED.read(playback.run().focus(), None, None);
            assert_eq!(caption(playback.run()).tone, tone, "lag {lag}");
            assert!(!playback.is_playing() && !is_idle(&playback));
        }
        playback.go_to(playback.moment() + IDLE_US, false);
        assert!(is_idle(&playback));
    }
}
