//! Converts frames to virtual time.
//!
//! The player says how far the run should get in a frame. A budget of wall-clock time decides how far it gets.

use partitura_engine::base::Micros;
use partitura_lesson::Speed;

/// Converts the wall-clock time between animation frames to virtual time. Holds the speed and the pause state, but no
/// run.
#[derive(Debug, Clone)]
pub(crate) struct Player {
    speed: Speed,
    playing: bool,
    last_frame_us: Option<u64>,
    /// The remainder of the last frame, in thousandths of a microsecond, so that nothing is lost at 1/100.
    rest: u64,
}

impl Player {
    /// The maximum wall-clock time that counts between two frames, so that the run does not jump after its tab was
    /// hidden.
    pub(crate) const LONGEST_FRAME_US: u64 = 100_000;
    /// The maximum virtual time per frame at full speed, so that a run without events does not jump to the end of time.
    pub(crate) const LONGEST_LEAP_US: Micros = 10_000_000;

    /// A player that is paused.
    pub(crate) fn new(speed: Speed) -> Self {
        Self {
            speed,
            playing: false,
            last_frame_us: None,
            rest: 0,
        }
    }

    /// The playback speed: the ratio of virtual time to wall-clock time.
    pub(crate) fn speed(&self) -> Speed {
        self.speed
    }

    #[allow(missing_docs)] // A plain getter.
    pub(crate) fn is_playing(&self) -> bool {
        self.playing
    }

    /// Sets the speed, starting with the next frame.
    pub(crate) fn set_speed(&mut self, speed: Speed) {
        self.speed = speed;
        self.rest = 0;
    }

    /// Plays or pauses. The wall-clock time of a pause is not made up for.
    pub(crate) fn set_playing(&mut self, playing: bool) {
        self.playing = playing;
        self.last_frame_us = None;
        self.rest = 0;
    }

    /// Returns the virtual time that the frame at wall-clock time `wall_us` should reach, if the run is at `now`;
    /// `None` during a pause.
    #[cfg(test)]
    fn frame(&mut self, wall_us: u64, now: Micros) -> Option<Micros> {
        self.frame_at(self.speed, wall_us, now)
    }

    /// The virtual time that a frame at `wall_us` should reach, at a speed for this frame only; `None` during a pause.
    pub(crate) fn frame_at(&mut self, speed: Speed, wall_us: u64, now: Micros) -> Option<Micros> {
        if !self.playing {
            return None;
        }
        let before = self.last_frame_us.replace(wall_us).unwrap_or(wall_us);
        // The limit keeps the run from jumping after its tab was hidden.
        let elapsed = wall_us.saturating_sub(before).min(Self::LONGEST_FRAME_US);
        Some(match speed {
            Speed::Max => now.saturating_add(Self::LONGEST_LEAP_US),
            Speed::Permille(permille) => {
                // Fractions of a microsecond carry over to the next frame, so that no time is lost at low speeds.
                let thousandths = elapsed * u64::from(permille) + self.rest;
                self.rest = thousandths % 1000;
                now.saturating_add(thousandths / 1000)
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn play_for(speed: Speed, frames: u64, frame_us: u64) -> Micros {
        let mut player = Player::new(speed);
        player.set_playing(true);
        (0..=frames).fold(0, |now, n| player.frame(n * frame_us, now).unwrap())
    }

    #[test]
    fn a_second_is_a_second_at_real_time_and_a_hundredth_at_the_slowest() {
        assert_eq!(play_for(Speed::Permille(1000), 100, 10_000), 1_000_000);
        assert_eq!(
            play_for(Speed::Permille(10), 1_000, 16_667),
            166_670,
            "nothing is rounded away"
        );
        assert_eq!(play_for(Speed::Permille(100_000), 10, 10_000), 10_000_000);
    }

    #[test]
    fn a_new_player_is_paused() {
        let mut player = Player::new(Speed::Permille(1000));
        assert_eq!(player.frame(5_000, 7), None);
        player.set_playing(true);
        assert_eq!(
            player.frame(1_000_000, 7),
            Some(7),
            "the first frame only starts the count"
        );
        assert_eq!(player.frame(1_010_000, 7), Some(10_007));
        player.set_playing(false);
        assert_eq!(player.frame(1_020_000, 10_007), None);
    }

    #[test]
    fn a_hidden_tab_does_not_jump() {
        let mut player = Player::new(Speed::Permille(1000));
        player.set_playing(true);
        player.frame(0, 0);
        assert_eq!(player.frame(3_600_000_000, 0), Some(Player::LONGEST_FRAME_US));
    }

    #[test]
    fn full_speed_is_limited_by_the_longest_leap() {
        let mut player = Player::new(Speed::Max);
        player.set_playing(true);
        assert_eq!(player.frame(0, 12), Some(12 + Player::LONGEST_LEAP_US));
    }
}
