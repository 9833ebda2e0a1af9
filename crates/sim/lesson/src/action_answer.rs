//! The answers of a question that asks what to do. Each is played from the same moment, and the run shows whether it
//! reaches the question's goal.

use crate::ask::{Choice, read_conditions};
use crate::checkpoint::Checkpoint;
use crate::control::read_commands;
use crate::file::error_collector::{ErrorCollector, ErrorReported};
use crate::file::reader::Table;
use crate::glossary::Glossary;
use crate::name;
use crate::tap::Tap;
use crate::target::ReferenceScope;
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, World};
use std::ops::Range;

/// How long after the start of its clip an answer acts, unless the script has an action there.
pub const ANSWER_DELAY_US: Micros = 1_000;

/// What all answers of such a question share.
pub(crate) struct ActionQuestion<'a> {
    /// The number of the step, from 1.
    pub(crate) step: usize,
    pub(crate) clip: &'a Range<Micros>,
    pub(crate) goal: &'a [Checkpoint],
    pub(crate) known: &'a ReferenceScope<'a>,
    pub(crate) glossary: &'a Glossary,
}

impl ActionQuestion<'_> {
    /// Reads the answers. At most one has no `do`: the lesson's script plays that one.
    pub(crate) fn read(&self, tables: Vec<Table>, errors: &mut ErrorCollector) -> Result<Vec<Choice>, ErrorReported> {
        // A misspelt or misplaced `do` is already reported, and does not count as a missing one.
        let is_scripted = |table: &&Table| table.get("do").is_none() && table.misnamed("do").is_none();
        if let Some(second) = tables.iter().filter(is_scripted).nth(1) {
            let message = "this choice needs a do, because the script can play only one of the choices";
            return Err(errors.add(second.position().error(message.to_owned())));
        }

        let has_scripted = tables.iter().any(|table| is_scripted(&table));
        errors.each(tables, |mut table, errors| {
            table.only(&["id", "answer", "do", "tap", "expect", "why"], errors);
            let [answer, why] = ["answer", "why"].map(|name| {
                let text = table.need(name, errors)?;
                self.glossary.paragraph(&text, errors)
            });
            let name = name::read(&table, answer.clone().map(|text| text.to_string()), errors);
            let commands = table.read_if_there("do", errors, |list| read_commands(list, self.known));
            // `tap` is the place in the picture that chooses this answer.
            let tap = table.read_if_there("tap", errors, |tap| Tap::read(tap, self.known));
            let expect = read_conditions(&table, ("expect", "what its why claims"), self.step, self.known, errors);
            Ok(Choice {
                name: name?,
                answer: answer?,
                // An answer is right if it reaches the question's goal.
                when: self.goal.to_vec(),
                why: why?,
                actions: commands?.map_or_else(Vec::new, |commands| self.actions(commands, has_scripted)),
                expect: expect?,
                tap: tap?,
            })
        })
    }

    /// Returns the script of the clip with an answer's `commands`. If the script plays an answer, too, they replace its
    /// first actions in the clip.
    fn actions(&self, commands: Vec<Command>, has_scripted: bool) -> Vec<(Micros, Command)> {
        // The script is held 1 µs into the clip. All answers then share its start, and so the keyframe there.
        let held_us = self.clip.start + 1;
        let script = self.known.setup().commands.iter();
        let of_clip = script.filter(|(at_us, _)| held_us < *at_us && *at_us <= self.clip.end);
        let replaced_us = if has_scripted {
            of_clip.clone().map(|(at_us, _)| *at_us).min()
        } else {
            None
        };
        let at_us = replaced_us.unwrap_or(self.clip.start + ANSWER_DELAY_US);

        // `HoldScript` cancels the rest of the script, so the actions of the clip that stay are added again.
        let mut actions = vec![(held_us, Command::HoldScript)];
        actions.extend(commands.into_iter().map(|command| (at_us, command)));
        actions.extend(of_clip.filter(|(at_us, _)| Some(*at_us) != replaced_us).cloned());
        tiny_sort::stable::sort_by_key(&mut actions, |(at_us, _)| *at_us);
        actions
    }
}

impl Choice {
    /// Returns the world at `until_us` if this answer is played. `start` is the world at the start of the clip.
    #[must_use]
    pub fn play(&self, start: &World, until_us: Micros) -> World {
        let mut world = start.clone();
        for (at_us, command) in &self.actions {
            world.run_until(*at_us);
            world.command(command);
        }
        world.run_until(until_us);
        world
    }
}

#[cfg(test)]
mod tests {
    use crate::{Scenario, Solution};

    const SCRIPTED: &str = "{ answer = 'Stop', why = 'X.', expect = [{ observe = 'consumers', equals = 1 }] }";

    /// A lesson whose script stops the traffic, and later removes a consumer. Its choices are in lines 23 and 24.
    fn lesson(other: &str) -> Result<Scenario, String> {
        let file = format!(
            "format = 1\nid = 'x'\ntitle = 'X'\nsummary = 'X.'\nuntil = 10\n[settings]\nrate = 100\nconsumers = 2\n\
             [script]\nactions = [{{ at = 5.5, do = 'rate:0' }}, {{ at = 6, do = 'stop:c2' }}]\n\
             [[step]]\nat = 5\ntitle = 'X'\ntext = 'X.'\nspeed = '1×'\nrun = 3\n\
             figure = {{ name = 'Sent', observe = 'sent' }}\n\n[step.ask]\nquestion = '?'\n\
             goal = [{{ observe = 'sent', since = 1, at_most = 99 }}]\nchoices = [\n{SCRIPTED},\n{other}]"
        );
        Scenario::parse(&file).map_err(|error| error.to_string())
    }

    fn choice(action: &str, expect: &str) -> String {
        format!("{{ answer = 'A', do = '{action}', why = 'X.', expect = [{{ {expect} }}] }}")
    }

    #[test]
    fn an_answer_replaces_the_first_action_of_the_clip_and_keeps_the_later_ones() {
        let lesson = lesson(&choice("rate:200", "observe = 'consumers', equals = 1")).unwrap();
        lesson.verify().unwrap();
        assert_eq!(lesson.solutions(), [Solution::Choice(0)]);
    }

    #[test]
    fn a_false_claim_and_a_second_right_answer_are_failures() {
        let failure = |action, expect| lesson(&choice(action, expect)).unwrap().verify().unwrap_err()[0].to_string();
        let claim = failure("rate:200", "observe = 'sent', since = 1, at_most = 400");
        assert!(claim.starts_with("24:") && claim.contains("at most 400"), "{claim}");
        assert!(failure("rate:1", "observe = 'lost', equals = 0").ends_with("“A” reaches the goal, but has a do"));
    }

    #[test]
    fn a_malformed_answer_is_reported_with_its_line() {
        let holds = "observe = 'lost', equals = 0";
        for (other, message) in [
            (SCRIPTED.to_owned(), "needs a do"),
            (choice("crash:b9", holds), "there is no b9"),
            (choice("rate:1', tap = 'clock", holds), "a tap is on one of"),
            (choice("rate:1', tap = 'broker 9", holds), "there is no broker 9"),
            (choice("acks:1", holds), "cannot change during a run"),
            ("{ answer = 'A', do = 'rate:1', why = 'X.' }".to_owned(), "expect"),
        ] {
            let error = lesson(&other).unwrap_err();
            assert!(error.starts_with("24:") && error.contains(message), "{error}");
        }
    }
}
