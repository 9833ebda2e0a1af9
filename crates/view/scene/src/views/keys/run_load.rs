//! The load of the open run: its keys with their weights.

use crate::palette::Palette;
use partitura_draw::KeyMark;
use partitura_engine::base::KeyId;
use partitura_engine::setup::Setting;
use partitura_keys::{Keys, ONE, Weight};
use partitura_run::Run;

/// The cache key of a run's load: everything that the load depends on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunLoadKey {
    run: u64,
    partitions: u32,
    keys: Vec<KeyId>,
    /// The values of [`SETTINGS`].
    settings: Vec<String>,
    letters: usize,
}

/// The settings that the load of a run depends on.
const SETTINGS: [&Setting; 4] = [
    Setting::KEYS,
    Setting::KEY,
    Setting::OWN_WEIGHTS,
    Setting::PARTITIONER_CLASS,
];

/// The keys of a run, weighted as its workload chooses them.
#[derive(Debug, Clone)]
pub struct RunLoad {
    /// The cache key. While it is unchanged, the load need not be computed again.
    pub cache_key: RunLoadKey,
    /// Number of partitions of the shown topic.
    pub partitions: u32,
    /// The keys, weighted by the setting `keys` and not by the records sent so far.
    pub keys: Keys,
    /// Colour and letter of each key.
    pub tiles: Vec<KeyMark>,
    /// The key distribution: the value of the setting `keys`.
    pub distribution: String,
    /// A notice for the user if the run uses other keys or another partitioner than the view assumes.
    pub note: Option<String>,
}

impl PartialEq for RunLoad {
    fn eq(&self, other: &Self) -> bool {
        self.cache_key == other.cache_key
    }
}

impl RunLoadKey {
    /// Builds the cache key of a run's load. `run_number` identifies the run on the screen.
    pub fn from_run(run: &Run, run_number: u64, partitions: u32) -> Self {
        let focus = run.focus();
        Self {
            run: run_number,
            partitions,
            keys: focus.keys().to_vec(),
            settings: SETTINGS.iter().map(|name| run.value(name)).collect(),
            letters: focus.known_keys().len(),
        }
    }
}

impl RunLoad {
    /// Computes the load for the inputs in `cache_key`. `palette` has the colours and letters of the run's keys.
    pub fn new(palette: &Palette, cache_key: RunLoadKey) -> Self {
        let [distribution, key, weights, partitioner] = [0, 1, 2, 3].map(|index| cache_key.settings[index].clone());
        let weights = weights_of(&distribution, &weights, cache_key.keys.len());
        let texts = cache_key.keys.iter().map(|key| palette.text(*key));
        Self {
            keys: Keys::weighted(texts.zip(weights)),
            tiles: cache_key.keys.iter().map(|key| palette.mark(*key)).collect(),
            partitions: cache_key.partitions,
            note: note(&key, &partitioner),
            distribution,
            cache_key,
        }
    }
}

/// Returns a notice if the run uses other keys or another partitioner than the view assumes.
fn note(key: &str, partitioner: &str) -> Option<String> {
    if !matches!(partitioner, "" | "default") {
        return Some(format!(
            "This run uses the partitioner {partitioner}. You see where the default would put the keys."
        ));
    }
    match key {
        "" | "subject" => None,
        "none" => Some("This run sends records with no key now. You see where they would go with one.".to_owned()),
        other => Some(format!(
            "This run changes its keys with {other}. You see where the plain keys would go."
        )),
    }
}

/// The weights of `count` keys for a value of the setting `keys`, such as `zipf:1.5` or `hot:60`, as in the engine's
/// sampler. `own` lists the weights for the value `weights`, as in `3,1`.
fn weights_of(distribution: &str, own: &str, count: usize) -> Vec<Weight> {
    let (name, argument) = distribution.split_once(':').unwrap_or((distribution, ""));
    let ranks = 1..=count as Weight;
    match name {
        "zipf" => {
            // As in the engine, the exponent is counted in halves: 1 / n^(halves / 2).
            let halves = match argument {
                "0.5" => 1,
                "1" => 2,
                "1.5" => 3,
                _ => 4,
            };
            // The weight is `ONE / sqrt(rank^halves)` in integers. The shifts keep 16 binary places of the root, and
            // multiply all weights by 2^16, which does not change their ratios.
            let weight = |rank: Weight| (ONE << 32) / (rank.pow(halves) << 32).isqrt().max(1);
            ranks.map(weight).collect()
        }
        "hot" if count > 1 => {
            let percent = argument.parse::<Weight>().unwrap_or(0).min(100);
            // The first key has `percent` of the load, and the others share the rest. Instead of dividing the rest by
            // their number, multiply the first weight by it.
            let others = (100 - percent) * ONE;
            let weight = |rank| match rank {
                1 => percent * ONE * (count as Weight - 1),
                _ => others,
            };
            ranks.map(weight).collect()
        }
        "weights" => {
            let mut own = own
                .split(',')
                .map(|weight| weight.trim().parse::<Weight>().unwrap_or(0));
            ranks.map(|_| own.next().unwrap_or(0) * ONE).collect()
        }
        _ => vec![ONE; count],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::{DEFAULT, Scenario};
    use partitura_run::Plan;
    use std::rc::Rc;

    fn permille(weights: &[Weight]) -> Vec<Weight> {
        let all: Weight = weights.iter().sum();
        weights.iter().map(|weight| weight * 1000 / all).collect()
    }

    #[test]
    fn weights_are_those_of_the_distribution() {
        assert_eq!(permille(&weights_of("uniform", "", 4)), [250; 4]);
        assert_eq!(permille(&weights_of("zipf:1", "", 4)), [480, 240, 159, 120]);
        assert_eq!(permille(&weights_of("zipf:2", "", 2)), [800, 200]);
        assert_eq!(permille(&weights_of("hot:60", "", 5)), [600, 100, 100, 100, 100]);
        assert_eq!(permille(&weights_of("hot:60", "", 1)), [1000]);
        assert_eq!(permille(&weights_of("weights", "3,1", 3)), [750, 250, 0]);
    }

    #[test]
    fn the_keys_of_a_run_have_the_same_letters_as_in_the_view_brokers() {
        let scenario = Scenario::built_in(DEFAULT).map(Rc::new).unwrap();
        let run = Run::open(Plan::new(scenario)).unwrap();
        let palette = Palette::new(run.world().dictionary(), run.focus().known_keys());
        let load = RunLoad::new(&palette, RunLoadKey::from_run(&run, 0, 4));
        let key = run.focus().keys()[0];
        assert_eq!(load.keys.len(), run.focus().keys().len());
        assert_eq!(load.keys.key(0), palette.text(key));
        assert_eq!(load.tiles[0].letters, palette.label(key));
    }

    #[test]
    fn a_different_partitioner_or_key_is_reported() {
        assert_eq!(note("subject", "default"), None);
        assert_eq!(note("subject", ""), None);
        assert!(note("none", "").unwrap().contains("no key"));
        assert!(note("salt:8", "default").unwrap().contains("salt:8"));
        assert!(note("subject", "round-robin").unwrap().contains("round-robin"));
    }
}
