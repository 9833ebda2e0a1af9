//! Gives colours to the keys that the user adds or renames. There are only eight, so those of former keys are used again.

use partitura_draw::Colour;
use partitura_engine::base::KeyId;
use partitura_engine::sim::Command;
use partitura_run::Run;
use partitura_run::controls::stage::KeyLoad;
use std::collections::{BTreeMap, BTreeSet};

/// The lists of keys that the shown topic has had.
#[derive(Default)]
pub(super) struct KeyEdits {
    /// The first keys of the setup, and then of each of the user's actions. The long tail is left out.
    lists: Vec<Vec<KeyId>>,
    /// The keys of the long tail, and those that only the actions have.
    added: BTreeSet<KeyId>,
}

impl KeyEdits {
    pub(super) fn of_run(run: &Run) -> Self {
        let focus = run.focus();
        let dictionary = focus.dictionary();
        let setup = run.setup();
        let Some(topic) = setup.find_topic(&focus.topic().name) else {
            return Self::default();
        };
        let first = &setup.topics[topic].workload.keys;
        let actions = run.plan().actions.iter().filter(|action| action.at_us <= run.now());
        let later = Vec::from_iter(actions.filter_map(|action| match action.command.split() {
            (_, Command::Keys(keys)) if run.is_for_shown(&action.command) => Some(keys),
            _ => None,
        }));

        let mut edits = Self::default();
        for (index, names) in [first].into_iter().chain(later).enumerate() {
            let mut list = Vec::new();
            for (name, key) in names.iter().filter_map(|name| Some((name, dictionary.find_key(name)?))) {
                let is_of_tail = KeyLoad::is_of_tail(name) && !list.is_empty();
                let has_space = list.len() < Colour::COUNT;
                if is_of_tail || (index > 0 && has_space && !first.contains(name)) {
                    edits.added.insert(key);
                }
                if !is_of_tail && has_space {
                    list.push(key);
                }
            }
            edits.lists.push(list);
        }
        edits
    }

    pub(super) fn has_added(&self, key: KeyId) -> bool {
        self.added.contains(&key)
    }

    /// Gives each key of each list a colour that no other key of that list has. A former key keeps its own, because its
    /// records are still in the logs.
    pub(super) fn apply(&self, colours: &mut BTreeMap<KeyId, Colour>) {
        for [before, after] in self.lists.array_windows() {
            let staying = after.iter().filter(|key| before.contains(key));
            let mut taken = BTreeSet::from_iter(staying.filter_map(|key| colours.get(key).copied()));
            for (index, key) in after.iter().enumerate() {
                if before.contains(key) && colours.contains_key(key) {
                    continue;
                }
                let old_name = before
                    .get(index)
                    .filter(|old| before.len() == after.len() && !after.contains(old));
                let own = old_name
                    .into_iter()
                    .chain([key])
                    .filter_map(|key| colours.get(key).copied());
                let all = (0..Colour::COUNT).map(Colour::for_key);
                let unused = all.clone().filter(|colour| colours.values().all(|used| used != colour));
                let free = own.chain(unused).chain(all).find(|colour| !taken.contains(colour));
                let colour = free.unwrap_or(Colour::NONE);
                taken.insert(colour);
                colours.insert(*key, colour);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::palette::Palette;
    use crate::playing::open;
    use partitura_engine::base::SECOND;

    /// Returns the indexes of the keys' colours, after the stage's four keys were replaced by each list in turn.
    fn colours(lists: &[&str]) -> Vec<usize> {
        let actions = lists
            .iter()
            .zip(4..)
            .map(|(list, at)| format!(";@{at}=own.keys:{list}"));
        let playback = open(&format!("stage-keys{}", String::from_iter(actions)), 12 * SECOND);
        let palette = Palette::from_run(playback.run());
        let keys = playback.run().focus().keys().iter();
        keys.map(|key| palette.colour(*key).index()).collect()
    }

    #[test]
    fn a_renamed_key_keeps_its_colour_and_each_new_one_gets_another() {
        let renamed = "nike,adidas,puma,asics";
        assert_eq!(colours(&[renamed]), [0, 1, 2, 3]);
        let all = format!("{renamed},reebok,fila,vans,hoka");
        assert_eq!(colours(&[renamed, &all]), [0, 1, 2, 3, 4, 5, 6, 7]);
    }

    #[test]
    fn a_removal_changes_no_other_colour() {
        assert_eq!(colours(&["book,pen,mug", "book,pen,mug,hat"]), [0, 2, 3, 4]);
        assert_eq!(
            colours(&["book,pen,mug", "book,pen,mug,a,b,c,d,e"]),
            [0, 2, 3, 4, 5, 6, 7, 1]
        );
    }

    #[test]
    fn the_long_tail_takes_no_colour() {
        let tail = "tail-1,tail-2,tail-3,tail-4";
        let lists = [
            format!("book,lamp,pen,mug,{tail}"),
            format!("book,lamp,pen,mug,hat,{tail}"),
        ];
        assert_eq!(colours(&[&lists[0], &lists[1]]), [0, 1, 2, 3, 4, 8, 8, 8, 8]);
    }
}
