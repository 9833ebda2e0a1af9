//! Reads a link. Parts that cannot be read are reported and left out.

mod control;
mod own;

pub(super) use own::read_unpacked;

use super::upgrade::{self, LinkTarget};
use super::{Link, LinkProblem, SUMMARY, Versus, agree, packing, pasted, versus};
use crate::ActionOrigin;
use crate::controls::stage::StageTab;
use crate::plan::definition::with_script;
use crate::{Action, Plan, RecordName};
use partitura_engine::base::{BrokerIds, KeyEncoding, Micros};
use partitura_engine::setup::decimal::parse_seconds;
use partitura_engine::setup::{
    Limits, ScopedSetting, Setting, SettingError, Setup, check_command, check_nodes, did_you_mean, parse_action,
    parse_action_for,
};
use partitura_engine::sim::Command;
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::practice::PathId;
use partitura_lesson::{BUILT_IN, Revision, Scenario, ViewId};
use percent_encoding::percent_decode_str;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// Maximum number of problems in the report.
const MAX_PROBLEMS: usize = 50;
/// Maximum number of parts. Two runs with all their actions and settings have fewer.
const MAX_PARTS: usize = 5_000;
/// The latest virtual time in a link: one day.
const LATEST_US: Micros = 86_400_000_000;
/// Names of parts that are not settings. They are suggested for a misspelt name, too.
const NAMES: [&str; 18] = [
    "file",
    "title",
    "task",
    "scenario",
    "revision",
    "seed",
    "step",
    "at",
    "control",
    "tab",
    "fixes",
    "present",
    "room",
    "room.key",
    "room.as",
    "room.record",
    "room.topic",
    "room.group",
];

/// A part of the link with its number.
#[derive(Clone, Copy)]
struct Part<'a> {
    number: usize,
    text: &'a str,
}

/// A setting with its value and the part of the link that contains it.
pub(super) struct LinkSetting {
    pub(super) setting: ScopedSetting,
    pub(super) value: String,
    pub(super) number: usize,
    pub(super) text: String,
}

/// An action with the part of the link that contains it.
struct LinkAction {
    action: Action,
    number: usize,
    text: String,
}

struct LinkReader {
    link: Link,
    chosen: Vec<LinkSetting>,
    wanted: Vec<LinkAction>,
    seen: Vec<String>,
    ids: BrokerIds,
    /// The seed, if the link contains one. Otherwise the scenario's seed applies.
    seed: Option<u64>,
    /// The changes of the right run, if the link has a right run.
    right: Option<Right>,
    /// The number of titles and tasks so far.
    tasks: usize,
    problems: Vec<LinkProblem>,
}

/// The parts of a link that describe the right run of a comparison.
#[derive(Default)]
struct Right {
    seed: Option<u64>,
    chosen: Vec<LinkSetting>,
    wanted: Vec<LinkAction>,
    /// Whether the right run has only its own actions, without those of the left run.
    is_own: bool,
}

pub(super) fn read(fragment: &str) -> (Link, Vec<LinkProblem>) {
    let target = LinkTarget::from_fragment(fragment);
    let fragment = target.redirect.as_deref().unwrap_or(fragment);
    let scenario = target.revision.scenario();
    let scenario = scenario.expect("invariant scenario-is-valid: the scenario of a link is there");
    let mut reader = LinkReader::new(&scenario);
    let fragment = pasted::cleaned(fragment);
    let fragment = reader.cut(&fragment);
    if !fragment.is_empty() {
        reader.version(fragment);
    }
    reader.finish()
}

fn built_in_ids() -> impl Iterator<Item = &'static str> + Clone {
    BUILT_IN.iter().chain(&CHALLENGES).map(|(id, _)| *id)
}

/// Returns the parts of a link as plain text, decompressed if necessary. Returns an empty string for a damaged
/// compressed link.
pub(super) fn plain_parts(fragment: &str) -> String {
    let fragment = pasted::cleaned(fragment);
    let unpacked = match fragment.split_once(';') {
        Some((version, packed)) if number_of(version).is_some() && version.ends_with('z') => packing::unpack(packed),
        _ => Ok(fragment),
    };
    unpacked.unwrap_or_default()
}

/// The number of a version such as `v1`, or `v1z` of a packed link.
fn number_of(version: &str) -> Option<&str> {
    let number = version.strip_prefix('v')?;
    let number = number.strip_suffix('z').unwrap_or(number);
    (!number.is_empty() && number.bytes().all(|b| b.is_ascii_digit())).then_some(number)
}

impl LinkReader {
    fn new(scenario: &Scenario) -> Self {
        Self {
            link: Link::from_scenario(scenario),
            chosen: Vec::new(),
            wanted: Vec::new(),
            seen: Vec::new(),
            ids: BrokerIds::default(),
            seed: None,
            right: None,
            tasks: 0,
            problems: Vec::new(),
        }
    }

    fn report(&mut self, problem: LinkProblem) {
        // One extra entry tells that there are more problems.
        if self.problems.len() < MAX_PROBLEMS {
            self.problems.push(problem);
        } else if self.problems.len() == MAX_PROBLEMS {
            self.problems
                .push(LinkProblem::whole("and more problems, so the rest is not read"));
        }
    }

    /// Cuts a link that is too long after its last complete part.
    fn cut<'a>(&mut self, fragment: &'a str) -> &'a str {
        if fragment.len() <= Link::MAX_CHARS {
            return fragment;
        }
        let max = Link::MAX_CHARS;
        self.report(LinkProblem::whole(format!(
            "the link is too long: only {max} characters are read"
        )));
        let start = &fragment[..fragment.floor_char_boundary(max)];
        start.rsplit_once(';').map_or("", |(whole_parts, _)| whole_parts)
    }

    /// Reads the version, which determines the format of the other parts.
    fn version(&mut self, fragment: &str) {
        let (version, rest) = fragment.split_once(';').unwrap_or((fragment, ""));
        let Some(number) = number_of(version) else {
            let message = "a link starts with v1; this one is read as v1";
            self.report(LinkProblem::from_part(1, version, message));
            return self.parts(fragment, 1);
        };
        if number != "1" {
            let message = "the link is from another version; only the parts of v1 are read";
            self.report(LinkProblem::from_part(1, version, message));
        }
        // In `v1z`, the rest of the link is compressed. The version is part 1, so the rest counts from 2.
        if !version.ends_with('z') {
            return self.parts(rest, 2);
        }
        match packing::unpack(rest) {
            Ok(plain) => self.parts(&plain, 2),
            Err(message) => self.report(LinkProblem::from_part(2, rest, message)),
        }
    }

    /// Reads the parts that follow the version. `first` is the number of the first one, for messages.
    fn parts(&mut self, parts: &str, first: usize) {
        if parts.split(';').nth(MAX_PARTS).is_some() {
            return self.report(LinkProblem::whole(format!("the link has more than {MAX_PARTS} parts")));
        }
        let parts = parts.split(';').zip(first..);
        let parts: Vec<Part> = parts.map(|(text, number)| Part { number, text }).collect();
        if let Err(problem) = self.file(&parts) {
            // The other parts are meaningless without the file.
            return self.report(problem);
        }
        // A title or a task applies the changes in front of it, so the parts are read in sections that end with one.
        for parts in parts.split_inclusive(own::is_task) {
            // Actions need the broker ids, and may come before `broker.ids` in the link.
            let ids = parts
                .iter()
                .rev()
                .find_map(|part| decoded(part.text.strip_prefix("broker.ids=")?).ok());
            self.ids = super::broker_ids(&ids.unwrap_or_default(), &self.link);
            for part in parts {
                // Each unknown name costs a search for a similar one.
                if self.problems.len() > MAX_PROBLEMS {
                    return;
                }
                if let Err(message) = self.part(*part)
                    && !self.reads_unwrapped(*part)
                {
                    self.report(LinkProblem::from_part(part.number, part.text, message));
                }
            }
        }
    }

    /// Reads a part again without its spaces, which a chat may have added. Returns whether that has worked.
    fn reads_unwrapped(&mut self, part: Part) -> bool {
        let text = pasted::without_breaks(part.text);
        // A title or a task has spaces of its own.
        text != part.text && !own::is_task(&part) && self.part(Part { text: &text, ..part }).is_ok()
    }

    /// Reads one `name=value` part. `vs.` in front is for the right run of a comparison, `@time` is an action, and the
    /// `room` names describe the open view. Any other name is a setting.
    fn part(&mut self, part: Part) -> Result<(), String> {
        if part.text.is_empty() {
            return Ok(());
        }
        let upgraded = upgrade::part(part.text)?;
        let text = upgraded.as_deref().unwrap_or(part.text);
        let (name, value) = text.split_once('=').ok_or("it should be name=value")?;
        if let Some(name) = name.strip_prefix("vs.") {
            return self.right_part(name, value, part);
        }
        if let Some(at) = name.strip_prefix('@') {
            return act(&mut self.wanted, at, value, &self.ids, part);
        }
        let value = decoded(value)?;
        match name {
            "vs" if value == "same" => _ = self.right.get_or_insert_default(),
            "vs" => return Err("vs can only be same; write a difference as vs.name=value".to_owned()),
            // The file was read before all other parts.
            "file" => {}
            "title" | "task" => return self.task(name, &value),
            "scenario" => self.scenario(&value)?,
            "revision" => self.revision(&value)?,
            "seed" => self.seed = Some(seed(&value)?),
            "step" if value == SUMMARY => self.link.is_summary = true,
            "step" => {
                let step: usize = value.parse().map_err(|_| "step must be a whole number, or summary")?;
                self.link.is_summary = false;
                self.link.step = Some(step.checked_sub(1).ok_or("steps count from 1")?);
            }
            "path" => {
                // The first column of a row is the name of the path in a link.
                let names = || {
                    format!(
                        "path must be one of {}",
                        PathId::ALL.map(|path| path.row()[0]).join(", ")
                    )
                };
                self.link.path = Some(
                    PathId::ALL
                        .into_iter()
                        .find(|path| path.row()[0] == value)
                        .ok_or_else(names)?,
                );
            }
            "at" => self.link.at_us = Some(moment(&value)?),
            "control" => self.link.control = Some(control::read(&value)?),
            "tab" => {
                let tab = StageTab::ALL.into_iter().find(|tab| tab.id() == value);
                let tab = tab.ok_or("tab must be keys, consumers, failover or retries")?;
                self.link.stage.get_or_insert_default().tab = tab;
            }
            "fixes" => self.link.stage.get_or_insert_default().fixes_us = Some(moment(&value)?),
            "present" if value == "on" => self.link.stage.get_or_insert_default().is_presented = true,
            "present" => return Err("present must be on".to_owned()),
            "room" => self.link.view_id = Some(ViewId::named(&value)?),
            "room.key" => self.link.view_key = value,
            "room.as" => {
                let names = KeyEncoding::ALL.map(KeyEncoding::name).join(", ");
                self.link.view_as = KeyEncoding::named(&value).ok_or(format!("room.as must be one of {names}"))?;
            }
            "room.record" => self.link.record = Some(RecordName::parse(&value)?),
            "room.topic" => self.link.selection.topic = Some(value),
            "room.group" => self.link.selection.group = Some(value),
            _ => return self.setting(name, &value, part),
        }
        self.once(name)
    }

    /// Reports a name that occurs more than once. The last value counts.
    fn once(&mut self, name: &str) -> Result<(), String> {
        if self.seen.iter().any(|seen| seen == name) {
            return Err(format!("{name} is given more than once; this one counts"));
        }
        self.seen.push(name.to_owned());
        Ok(())
    }

    /// Checks the scenario's id. [`LinkTarget`] has chosen the scenario already.
    fn scenario(&self, id: &str) -> Result<(), String> {
        let ids = built_in_ids();
        if id == self.link.scenario || ids.clone().any(|known| known == id) {
            return Ok(());
        }
        let hint = did_you_mean(id, ids);
        Err(format!(
            "no such scenario{hint}; {} is shown instead",
            self.link.scenario
        ))
    }

    /// Checks the number of the revision. [`LinkTarget`] has chosen the revision already.
    fn revision(&self, number: &str) -> Result<(), String> {
        let Link { scenario, revision, .. } = &self.link;
        let problem = match number.parse::<u32>() {
            Ok(number) if number > *revision => "the link is from a newer Partitura, so update this one",
            Ok(Revision::FIRST..) => return Ok(()),
            _ => "revision must be a whole number from 1",
        };
        Err(format!("{problem}; revision {revision} of {scenario} is shown instead"))
    }

    fn setting(&mut self, name: &str, value: &str, part: Part) -> Result<(), String> {
        choose(&mut self.chosen, name, value, part)?;
        self.once(name)
    }

    /// Reads a part about the right run. `name` is the text after `vs.`.
    fn right_part(&mut self, name: &str, value: &str, part: Part) -> Result<(), String> {
        let right = self.right.get_or_insert_default();
        if let Some(at) = name.strip_prefix('@') {
            return act(&mut right.wanted, at, value, &self.ids, part);
        }
        let value = decoded(value)?;
        match name {
            "seed" => right.seed = Some(seed(&value)?),
            "actions" if value == "own" => right.is_own = true,
            "actions" => return Err("vs.actions can only be own".to_owned()),
            _ => choose(&mut right.chosen, name, &value, part)?,
        }
        // Repeats are found by the full name, so that `vs.seed` does not clash with `seed`.
        let name = part.text.split('=').next().unwrap_or(name);
        self.once(name)
    }

    /// Applies the parsed changes to the link: the seed, the settings that are compatible, and the actions that are
    /// possible with them.
    fn change(&mut self, scenario: Rc<Scenario>) {
        self.link.seed = self.seed.unwrap_or(scenario.setup.seed);
        let chosen = std::mem::take(&mut self.chosen);
        let (settings, problems) = agree::compatible_settings(&Vec::new(), chosen, &scenario, self.link.seed);
        self.link.settings = settings;
        for problem in problems {
            self.report(problem);
        }

        let plan = self.link.plan(scenario);
        let setup = plan.setup().expect("invariant link-can-be-played: its settings agree");
        let wanted = std::mem::take(&mut self.wanted);
        // The shown topic must be in the setup, or be created by one of the link's actions.
        let is_created = |name: &str| {
            wanted
                .iter()
                .any(|one| one.action.command.created_topic() == Some(name))
        };
        let is_unknown = |name: &mut String| setup.find_topic(name).is_none() && !is_created(name);
        if let Some(topic) = self.link.selection.topic.take_if(is_unknown) {
            let (shown, _) = self.link.selection.find(&setup);
            self.report(LinkProblem::whole(format!(
                "there is no topic “{topic}”; “{}” is shown",
                setup.topics[shown].name
            )));
        }
        self.link.actions = self.possible(wanted, &setup);
        sort_by_key(&mut self.link.actions, |action| action.at_us);
    }

    /// Returns the actions that are possible in `setup`, and reports the others.
    fn possible(&mut self, wanted: Vec<LinkAction>, setup: &Setup) -> Vec<Action> {
        let mut actions = Vec::new();
        let setup = &with_script(setup, wanted.iter().map(|one| &one.action).chain(&self.link.actions));
        for LinkAction { action, number, text } in wanted {
            match check_nodes(&action.command, setup) {
                Ok(()) => actions.push(action),
                Err(problem) => self.report(LinkProblem::from_part(number, &text, problem.message)),
            }
        }
        actions
    }

    /// Completes the right run of a comparison, once the left one is known. Reports and leaves out the settings and
    /// actions that are impossible in it.
    fn finish_right(&mut self, right: Right, scenario: Rc<Scenario>) {
        let seed = right.seed.unwrap_or(self.link.seed);
        let (settings, problems) = agree::compatible_settings(&self.link.settings, right.chosen, &scenario, seed);
        for problem in problems {
            self.report(problem);
        }

        // The actions are checked against the setup of the right run, so that run is first stored without them.
        self.link.versus = Some(Versus {
            seed,
            settings,
            actions: Vec::new(),
        });
        let plan = self.link.right_plan(scenario).map(|plan| plan.setup());
        let Some(Ok(setup)) = plan else { return };
        let own_actions = self.possible(right.wanted, &setup);
        // The right run also does the actions of the left one, unless the link has `vs.actions=own`.
        let mut left_actions = if right.is_own {
            Vec::new()
        } else {
            self.link.actions.clone()
        };
        // An action may refer to a topic or a broker that another action creates.
        let setup = with_script(&setup, &left_actions);
        left_actions.retain(|action| match check_nodes(&action.command, &setup) {
            Ok(()) => true,
            Err(problem) => {
                self.report(LinkProblem::whole(format!("on the right: {}", problem.message)));
                false
            }
        });

        let mut actions = versus::merge_actions(&left_actions, &own_actions);
        if actions.len() > Plan::MAX_ACTIONS {
            let max = Plan::MAX_ACTIONS;
            self.report(LinkProblem::whole(format!(
                "on the right, only the first {max} actions are done"
            )));
            actions.truncate(max);
        }
        if let Some(versus) = &mut self.link.versus {
            versus.actions = actions;
        }
    }

    /// Completes the link, and leaves out everything that cannot be played.
    fn finish(mut self) -> (Link, Vec<LinkProblem>) {
        let scenario = self.link.lesson();
        // Only these views take a typed key, and only *Keys* takes its encoding.
        if !matches!(self.link.view_id, Some(ViewId::Keys | ViewId::Flow)) {
            self.link.view_key.clear();
        }
        if self.link.view_id != Some(ViewId::Keys) {
            self.link.view_as = KeyEncoding::Text;
        }
        if self.link.is_summary {
            self.link.step = Some(scenario.steps.len().saturating_sub(1));
            self.link.is_summary = !scenario.remember.is_empty();
        }
        if let Some(step) = self.link.step.filter(|step| *step >= scenario.steps.len()) {
            self.link.step = None;
            let wanted = step + 1;
            let steps = scenario.steps.len();
            self.report(LinkProblem::whole(format!(
                "there is no step {wanted}: the scenario has {steps}"
            )));
        }
        self.change(scenario.clone());
        if let Some(right) = self.right.take() {
            self.finish_right(right, scenario);
        }
        (self.link, self.problems)
    }
}

/// Adds a setting to `chosen`, replacing any earlier value of it.
fn choose(chosen: &mut Vec<LinkSetting>, name: &str, value: &str, part: Part) -> Result<(), String> {
    // A misspelt name may also be meant for another part of a link. A `/` follows the name of a topic or a group.
    if !name.contains('/') && matches!(Setting::named(name), Err(SettingError::Unknown { .. })) {
        let known = Setting::all().map(|setting| setting.name).chain(NAMES);
        return Err(format!("no such setting{}", did_you_mean(name, known)));
    }
    let setting = ScopedSetting::named(name)?;
    let value = setting.setting.canonical(value)?;
    chosen.retain(|chosen| chosen.setting != setting);
    chosen.push(LinkSetting {
        setting,
        value,
        number: part.number,
        text: part.text.to_owned(),
    });
    Ok(())
}

/// Parses an action, and adds it to `wanted`. `at` is `TIME`, or `TIME:ORIGIN` if it did not come from a menu.
fn act(wanted: &mut Vec<LinkAction>, at: &str, action: &str, ids: &BrokerIds, part: Part) -> Result<(), String> {
    if wanted.len() == Plan::MAX_ACTIONS {
        return Err(format!(
            "a run can hold at most {} actions; this one is left out",
            Plan::MAX_ACTIONS
        ));
    }
    let (at, origin) = match at.split_once(':') {
        Some((at, name)) => (at, ActionOrigin::from_link_name(name)?),
        None => (at, ActionOrigin::Menu),
    };
    let at_us = moment(at)?;
    let command = command(action, ids)?;
    check_command(&command).map_err(|problem| problem.message)?;
    wanted.push(LinkAction {
        action: Action { at_us, command, origin },
        number: part.number,
        text: part.text.to_owned(),
    });
    Ok(())
}

fn seed(value: &str) -> Result<u64, String> {
    let seed = value.parse().map_err(|_| "seed must be a whole number below 2^64");
    Ok(seed?)
}

pub(super) fn decoded(text: &str) -> Result<String, String> {
    let text = percent_decode_str(text)
        .decode_utf8()
        .map_err(|_| "it has a wrong % code")?;
    Ok(text.into_owned())
}

fn moment(seconds: &str) -> Result<Micros, String> {
    let at_us = parse_seconds(seconds).map_err(|message| format!("{message}: times are seconds, such as 12.350"))?;
    if at_us > LATEST_US {
        Err("the time is later than a day".to_owned())
    } else {
        Ok(at_us)
    }
}

/// Parses an action of a link, such as `rate:500`, `crash:b3`, `send:match-7:Goal`, `send:Goal` or
/// `send-to:3:match-7:Goal`.
pub fn command(action: &str, ids: &BrokerIds) -> Result<Command, String> {
    // A topic may be named in front, as in `orders/send:Goal`.
    if let Some((name, rest)) = action.split_once('/')
        && !name.contains(':')
        && (rest.starts_with("send:") || rest.starts_with("send-to:"))
    {
        return Ok(command(rest, ids)?.given_to(name));
    }
    if let Some(sent) = action.strip_prefix("send:") {
        return record(sent, None);
    }
    let Some((partition, sent)) = action.strip_prefix("send-to:").and_then(|rest| rest.split_once(':')) else {
        return Ok(parse_action_for(&decoded(action)?, ids, Limits::MAX_BROKERS)?);
    };
    // Keys and texts may contain colons. So the usual parser reads only the partition number, with `-` as a dummy text.
    match parse_action(&format!("send-to:{partition}:-"))? {
        Command::Send { partition, .. } => record(sent, partition),
        other => Ok(other),
    }
}

fn record(sent: &str, partition: Option<u16>) -> Result<Command, String> {
    let (key, text) = match sent.split_once(':') {
        Some((key, text)) => (Some(decoded(key)?), text),
        None => (None, sent),
    };
    Ok(Command::Send {
        key,
        value: decoded(text)?,
        partition,
    })
}
