//! What a control does to the run: `keys:hot:40`, `acks:1`, `crash:b{leader of 0}`.

use crate::target::ReferenceScope;
use partitura_engine::base::BrokerId;
use partitura_engine::observe::{Metric, Readings, Unit};
use partitura_engine::setup::{ScopedSetting, Setup, check_command, check_nodes, decimal, parse_action_for, validate};
use partitura_engine::sim::{Command, Focus};

/// A change that a control makes to the run: a new value of a setting, or an action.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum ControlChange {
    /// Sets a setting to this value. The setting need not be one that can change during a run.
    Setting(ScopedSetting, String),
    Action(Command),
}

/// One effect of a control on the run, from its field `do`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ControlEffect {
    /// A change that is the same on every use.
    Fixed(ControlChange),
    /// A change that contains a number measured from the run when the control is used.
    Measured(MeasuredChange),
}

/// A template for a change that contains a measured number, such as `consumers:{consumers + 1}` or
/// `crash:b{leader of 0}`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MeasuredChange {
    /// The texts before and after the braces.
    around: [String; 2],
    metric: &'static Metric,
    partition: Option<u16>,
    key: Option<String>,
    plus: i64,
}

impl ControlChange {
    /// Parses `send:key:value`, `setting:value`, or any other action. The value of a `send` defaults to its key.
    fn parse(text: &str, setup: &Setup) -> Result<Self, String> {
        let (name, rest) = text.split_once(':').unwrap_or((text, ""));
        if name == "send" {
            let (key, value) = rest.split_once(':').unwrap_or((rest, rest));
            if key.is_empty() {
                return Err("a record is sent with send:key:value".to_owned());
            }
            return Ok(Self::Action(Command::Send {
                key: Some(key.to_owned()),
                value: value.to_owned(),
                partition: None,
            }));
        }
        if let Ok(scoped) = ScopedSetting::named(name) {
            let value = scoped.setting.canonical(rest)?;
            return Ok(Self::Setting(scoped, value));
        }
        Ok(Self::Action(parse_action_for(text, &setup.broker_ids, setup.brokers)?))
    }

    /// Checks that the change is valid for a run with this setup.
    fn check(&self, setup: &Setup) -> Result<(), String> {
        let checked = match self {
            // A setting that can change during the run does so through a command. Any other changes the setup.
            Self::Setting(setting, value) if setting.setting.is_live() => {
                return Self::Action(setting.command(value)?).check(setup);
            }
            Self::Setting(setting, value) => {
                let mut changed = setup.clone();
                setting.apply(value, &mut changed)?;
                validate(&changed)
            }
            // A lower partition count is valid, too: the run is then replayed with that count.
            Self::Action(command @ Command::AddPartitions(_)) => check_command(command),
            Self::Action(command) => check_command(command).and_then(|()| check_nodes(command, setup)),
        };
        // If the setup is invalid even without the change, that mistake is reported at its own location.
        match checked {
            Err(problem) if validate(setup).is_ok() => Err(problem.message),
            _ => Ok(()),
        }
    }
}

impl ControlEffect {
    /// Reads an action or a setting with its value, and checks it against the run.
    pub(super) fn read(text: &str, known: &ReferenceScope) -> Result<Self, String> {
        let setup = known.setup();
        // Braces stand for a number that is measured in the run, as in `crash:b{leader of 0}`.
        let Some((before, rest)) = text.split_once('{') else {
            let change = ControlChange::parse(text, setup)?;
            return change.check(setup).map(|()| Self::Fixed(change));
        };
        let (inside, after) = rest.split_once('}').ok_or("this { has no closing }")?;
        let measured = MeasuredChange::read(inside, [before, after], known)?;
        // The number is not known yet, so the text is checked with an example.
        let example = match measured.metric.unit {
            Unit::Broker => setup.broker_ids.of(BrokerId(1)).into(),
            _ => 1,
        };
        ControlChange::parse(&measured.text(example), setup)?;
        Ok(Self::Measured(measured))
    }

    /// Resolves the effect to a concrete change for the current state of the run.
    ///
    /// # Errors
    ///
    /// A sentence that says why the change is impossible now, for example because the partition has no leader.
    pub fn change(&self, focus: Focus) -> Result<ControlChange, String> {
        let measured = match self {
            Self::Fixed(change) => return Ok(change.clone()),
            Self::Measured(measured) => measured,
        };
        let number = Readings::new(focus).get(measured.metric, measured.partition, measured.key.as_deref());
        let number = number.ok_or_else(|| format!("There is no {} now.", measured.metric.name.replace('_', " ")))?;
        let text = measured.text(number.saturating_add_signed(measured.plus));
        ControlChange::parse(&text, focus.setup()).map_err(|message| format!("That is not possible now: {message}."))
    }
}

impl MeasuredChange {
    /// Reads what is inside the braces: a metric, then perhaps `of` and a partition or a key, then perhaps `+ 1`.
    /// `around` has the texts before and after the braces.
    fn read(inside: &str, around: [&str; 2], known: &ReferenceScope) -> Result<Self, String> {
        let words: Vec<&str> = inside.split_whitespace().collect();
        // `plus` is the number to add, or `None` if it cannot be parsed.
        let (words, plus) = match words[..] {
            [ref words @ .., sign @ ("+" | "-"), number] => (words, format!("{sign}{number}").parse().ok()),
            _ => (&words[..], Some(0)),
        };
        let (name, of, plus) = match (words, plus) {
            ([], _) => return Err("{} stands for the value of a slider or a choice, and this has none".to_owned()),
            ([name], Some(plus)) => (*name, None, plus),
            ([name, "of", of], Some(plus)) => (*name, Some(*of), plus),
            _ => {
                let examples = "{leader of 0} or {consumers + 1}";
                return Err(format!("write {{{}}} like {examples}", decimal::shorten(inside)));
            }
        };

        let metric = Metric::named(name)?;
        // After `of`, a number is a partition, and anything else is a key.
        let partition = of.and_then(|of| of.parse().ok());
        let key = if partition.is_some() { None } else { of };
        if let Some(index) = partition {
            known.check_partition(index)?;
        }
        if let Some(key) = key {
            known.check_key(key)?;
        }
        if !metric.allows(partition.is_some(), key.is_some()) {
            return Err(match of {
                Some(of) => format!("there is no {name} of {of}"),
                None => format!("{name} needs a partition or a key: {{{name} of 0}}"),
            });
        }
        Ok(Self {
            around: around.map(str::to_owned),
            metric,
            partition,
            key: key.map(str::to_owned),
            plus,
        })
    }

    fn text(&self, number: u64) -> String {
        self.around.join(&number.to_string())
    }
}
