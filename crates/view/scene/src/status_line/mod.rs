//! The line above the picture: the worst [symptom](partitura_run::derived::symptom) while there is one, and else the last
//! [event](partitura_run::derived::headline) worth a line. In a lesson, the captions of the open step come first.

mod stage;

use partitura_design_board::Board;
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::sim::Command;
use partitura_lesson::{IntendedSymptom, ViewId};
use partitura_run::derived::headline::{Headline, HeadlineTone};
use partitura_run::derived::symptom::{BottleneckCause, Symptom, SymptomArea, SymptomKind, Symptoms};
use partitura_run::playback::Playback;
use partitura_run::{Action, Run, Side};

/// How long an event with a lasting effect is still shown, outside lesson mode, if it happened before the current step.
const LASTING_US: Micros = 15_000_000;
/// How long a bad event takes precedence over a symptom that is only a warning.
const FRESH_US: Micros = 3_000_000;
/// How long a good event is shown beside a symptom.
const BESIDE_US: Micros = 10_000_000;

/// The status line above the picture, for one run at one moment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StatusLine {
    /// The line's colour. It is never good while there is a fault.
    pub tone: HeadlineTone,
    /// One sentence without a full stop.
    pub text: String,
    /// The time of the reported event; `None` for a symptom, which describes the present.
    pub at_us: Option<Micros>,
    /// A recent event that is shown beside the symptom that displaced it: `Broker 2 now leads P1`.
    pub beside: Option<String>,
    /// The status line for a screen reader. It has no number that changes all the time.
    pub announcement: String,
}

fn has_lost(symptoms: &Symptoms) -> bool {
    symptoms
        .iter()
        .any(|symptom| matches!(symptom.kind, SymptomKind::RecordsLost | SymptomKind::LostAfterFailure))
}

impl StatusLine {
    /// Builds the status line of the run on `side` from its `symptoms`. `None` if there is nothing to report, or while
    /// a lesson question is open, because the line could reveal the answer.
    pub fn from_playback(playback: &Playback, side: Side, symptoms: &Symptoms) -> Option<Self> {
        if playback.is_asking() {
            return None;
        }
        // The special cases come first, in order of priority.
        let run = playback.runs().or_left(side);
        let is_on_stage = playback.mode().is_stage();
        if let Some(milestone) = playback.shown_milestone(run) {
            return Some(Self::from_milestone(&milestone, run, is_on_stage));
        }
        // A step has captions for the events that it `shows`. They apply only while the user has changed nothing.
        if playback.plays_as_written() && playback.step().is_some_and(|step| !step.shows.is_empty()) {
            return Self::from_lesson_step(playback, symptoms);
        }
        if let Some(line) = Self::from_wrong_attempt(playback, symptoms) {
            return Some(line);
        }
        // The learner has sent a record with a key of their own, and its text is that key.
        if let Some(record) = playback.own_record() {
            let key = record.text.as_deref().unwrap_or_default();
            return Some(Self::plain(&format!("{key} goes to P{}", record.partition)));
        }
        if is_on_stage && let Some(line) = Self::on_stage(playback, symptoms) {
            return Some(line);
        }
        if let Some(line) = Self::from_futile_action(playback, side, symptoms) {
            return Some(line);
        }
        if let Some(line) = Self::from_design(playback, side, symptoms) {
            return Some(line);
        }

        // Otherwise the line is the latest event or the worst symptom. An event is news if it has happened since the
        // step began, or since its control was used. Outside a lesson, a failure or a recovery stays news for longer.
        let begun_us = playback.step().map_or(0, |step| step.at_us);
        let begun_us = playback.control_use().map_or(begun_us, |used| used.at_us);
        let is_within = |news: &Headline, us: Micros| run.now() <= news.at_us + us;
        let lasts = |news: &Headline| !playback.is_lesson() && news.is_lasting() && is_within(news, LASTING_US);
        let is_news = |news: &&Headline| news.at_us >= begun_us || lasts(news);
        let news = run.projections().headline().filter(is_news);
        let news = news.map(|news| news.with_intended(playback.intended_at(news.at_us)));
        let news = news.as_ref();

        // Without a symptom, show a hint on what the design needs next, or else the news.
        let Some(symptom) = symptoms.worst() else {
            let shows_hints = !playback.is_lesson() && !playback.mode().is_stage();
            if shows_hints && let Some(hint) = Board::from_run(run).next_step() {
                return Some(Self::plain(&hint));
            }
            // A challenge prescribes the rate and the keys, so they are not worth reporting.
            let is_calm = news.is_none_or(|news| news.tone == HeadlineTone::Plain);
            if run.scenario().challenge.is_some() && is_calm {
                return Some(Self::plain("Your design at work"));
            }
            return news.map(Self::from_news);
        };

        // Fresh bad news comes before a symptom that is only a warning.
        let outranks_symptom =
            |news: &&Headline| !symptom.is_fault() && news.tone == HeadlineTone::Bad && is_within(news, FRESH_US);
        if let Some(news) = news.filter(outranks_symptom) {
            return Some(Self::from_news(news));
        }
        if playback.is_lesson() {
            return Some(Self::without_count(symptom, symptoms));
        }
        // Only good news is shown beside the symptom. Bad news would repeat it.
        let beside = news.filter(|news| news.tone == HeadlineTone::Good && is_within(news, BESIDE_US));
        // A group that was ready a moment ago would contradict a symptom of its consumers.
        let beside = if symptom.kind.area() == SymptomArea::Reading {
            None
        } else {
            beside
        };
        Some(Self::from_symptom(symptom, symptoms, beside).with_group_name(run, symptom))
    }

    /// Names the consumer group of a symptom while the picture shows a share group, whose members have numbers, too.
    fn with_group_name(self, run: &Run, symptom: &Symptom) -> Self {
        let focus = run.focus();
        let mut share_groups = focus.topic().share_groups.iter();
        let shows_share_group = share_groups.any(|group| Some(&group.name) == run.selection().group.as_ref());
        let is_of_consumers =
            symptom.is_of_group || symptom.nodes.iter().any(|node| matches!(node, NodeId::Consumer(_)));
        if !shows_share_group || !is_of_consumers {
            return self;
        }
        Self {
            text: format!("{} (group {})", self.text, focus.group().name()),
            ..self
        }
    }

    /// Reports the worst symptom of a wrong answer, or else names the answer. Good news would seem to confirm it.
    fn from_wrong_attempt(playback: &Playback, symptoms: &Symptoms) -> Option<Self> {
        if !playback.is_lesson() {
            return None;
        }
        let index = playback.wrong_attempt()?;
        let answer = &playback.action_question()?.choices()[index].answer;
        // A lag that drains has only moved to another partition.
        Some(match symptoms.iter().find(|one| one.kind != SymptomKind::LagDrains) {
            Some(symptom) => Self::without_count(symptom, symptoms),
            None => Self::plain(&format!("You chose: {answer}")),
        })
    }

    /// Says why the user's last action had no effect, for a few seconds.
    fn from_futile_action(playback: &Playback, side: Side, symptoms: &Symptoms) -> Option<Self> {
        let run = playback.runs().or_left(side);
        let failed = run.world().last_not_done()?;
        // A command with an error was refused by Kafka, which is not the same as having no effect.
        if failed.error.is_some() || run.now() > failed.at_us + FRESH_US {
            return None;
        }
        // A script may repeat what the user has done already, such as the start of a broker. That is no news.
        let last_action = run.plan().actions.iter().rfind(|action| action.at_us <= run.now())?;
        if last_action.command != failed.command {
            return None;
        }

        let has_fault = symptoms.worst().is_some_and(Symptom::is_fault);
        Some(Self {
            tone: if has_fault {
                HeadlineTone::Bad
            } else {
                HeadlineTone::Warn
            },
            at_us: Some(failed.at_us),
            beside: symptoms.worst().map(|symptom| symptoms.without_count(symptom)),
            ..Self::plain(&format!("No effect: {}", failed.why))
        })
    }

    fn without_loss(self) -> Self {
        Self {
            text: format!("No acknowledged record is lost. {}", self.text),
            tone: HeadlineTone::Plain,
            ..self
        }
    }

    /// Returns the current caption of the lesson step. Before the first caption, returns the worst symptom, skipping
    /// those left over from an earlier step and, in the view *Brokers*, those of consumers.
    fn from_lesson_step(playback: &Playback, symptoms: &Symptoms) -> Option<Self> {
        let Some(caption) = playback.caption() else {
            let is_past = |kind| {
                matches!(
                    kind,
                    SymptomKind::RecordsLost | SymptomKind::SendsFail | SymptomKind::RecordsSkipped
                )
            };
            let is_unseen =
                |kind: SymptomKind| playback.step_view() == ViewId::Brokers && kind.area() == SymptomArea::Reading;
            let symptom = symptoms.iter().find(|one| !is_past(one.kind) && !is_unseen(one.kind))?;
            return Some(Self::without_count(symptom, symptoms));
        };
        // An event that the lesson intends is not shown as bad news, and no caption as good news during a fault.
        let mut line = Self::from_news(&caption.with_intended(playback.intended()));
        if line.tone == HeadlineTone::Good && symptoms.worst().is_some_and(Symptom::is_fault) {
            line.tone = HeadlineTone::Plain;
        }
        Some(line)
    }

    /// Reports a symptom without its record count, which would compete with the lesson's own counter and picture.
    fn without_count(symptom: &Symptom, symptoms: &Symptoms) -> Self {
        Self {
            text: symptoms.without_count(symptom),
            ..Self::from_symptom(symptom, symptoms, None)
        }
    }

    /// In a comparison, adds that no acknowledged record is lost if only the other run has lost some.
    #[must_use]
    pub fn beside_other_run(self, own: &Symptoms, other: &Symptoms) -> Self {
        match has_lost(other) && !has_lost(own) {
            true => self.without_loss(),
            false => self,
        }
    }

    /// Builds the headline of a slide. In a lesson, this is the step's title with the status line beside it. Only an
    /// event that the step shows replaces the title, and a title that would reveal an answer is omitted.
    pub fn for_slide(playback: &Playback, symptoms: &Symptoms) -> Self {
        let line = Self::from_playback(playback, Side::Left, symptoms).map(|line| Self { beside: None, ..line });
        match (line, playback.title_of(playback.step_number())) {
            (Some(line), Some(title)) if playback.plays_as_written() && playback.caption().is_none() => Self {
                beside: Some(line.text),
                announcement: line.announcement,
                ..Self::plain(title)
            },
            (Some(line), _) => Self { at_us: None, ..line },
            (None, title) if playback.is_lesson() => Self::plain(title.unwrap_or("Watch the picture")),
            (None, _) => Self::plain(&playback.run().scenario().title),
        }
    }

    /// Creates a status line with a neutral tone.
    pub fn plain(text: &str) -> Self {
        Self {
            tone: HeadlineTone::Plain,
            text: text.to_owned(),
            at_us: None,
            beside: None,
            announcement: text.to_owned(),
        }
    }

    /// Reports that the design falls behind, and why. `None` in a lesson, which has its own text for that, and if there
    /// is a worse fault.
    fn from_design(playback: &Playback, side: Side, symptoms: &Symptoms) -> Option<Self> {
        if playback.is_lesson() {
            return None;
        }
        let run = playback.runs().or_left(side);
        // After the judge's crash, the lag grows because of that crash, and not because the design is too small.
        let is_crash = |action: &Action| {
            action.at_us <= run.now() && matches!(action.command, Command::Process { .. } | Command::CrashAfter { .. })
        };
        if run.scenario().challenge.is_some() && run.plan().actions.iter().any(is_crash) {
            return None;
        }

        let bottleneck = run.bottleneck()?;
        let is_at_brokers = bottleneck.cause == BottleneckCause::Brokers;
        let bottleneck_symptom = if is_at_brokers {
            IntendedSymptom::Backpressure
        } else {
            IntendedSymptom::Lag
        };
        let is_explained = |symptom: &Symptom| is_at_brokers && symptom.kind.as_intended() == Some(bottleneck_symptom);
        // An earlier kind ranks as worse.
        let is_worse = |symptom: &Symptom| symptom.is_fault() && symptom.kind < SymptomKind::LagGrows;
        // A worse fault takes precedence, unless it merely follows from the brokers' limit. A bottleneck that the
        // scenario intends is not reported.
        let has_worse = symptoms
            .iter()
            .any(|symptom| is_worse(symptom) && !is_explained(symptom));
        if has_worse || playback.intended().has(bottleneck_symptom) {
            return None;
        }

        let problem = match symptoms.of_kind(SymptomKind::LagGrows) {
            Some(lag) => symptoms.without_count(lag),
            None => "this design falls behind".to_owned(),
        };
        Some(Self {
            tone: HeadlineTone::Bad,
            announcement: match &bottleneck.hot_key {
                Some(hot) => format!("Problem: {problem}. The key {} is hot.", hot.key),
                None => format!("Problem: {problem}."),
            },
            ..Self::plain(&bottleneck.headline(run))
        })
    }

    fn from_news(news: &Headline) -> Self {
        Self {
            tone: news.tone,
            at_us: Some(news.at_us),
            ..Self::plain(&news.text)
        }
    }

    /// Builds the line for `symptom`, summed up with the others of its kind. `beside` is an event to show next to it.
    fn from_symptom(symptom: &Symptom, symptoms: &Symptoms, beside: Option<&Headline>) -> Self {
        let beside = beside.map(|news| news.text.clone());
        let news = beside.iter().map(|text| format!(" {text}."));
        // This text is for screen readers, so it has no number that changes all the time.
        let problem = match symptom.kind {
            // The number of lost records stays the same once the new leader is elected, so it can be read out.
            SymptomKind::RecordsLost => symptoms.summed_up(symptom),
            _ => symptoms.without_count(symptom),
        };
        // A lag that drains is no longer a problem.
        let prefix = if symptom.kind == SymptomKind::LagDrains {
            ""
        } else {
            "Problem: "
        };
        Self {
            tone: if symptom.is_fault() {
                HeadlineTone::Bad
            } else {
                HeadlineTone::Warn
            },
            text: symptoms.summed_up(symptom),
            at_us: None,
            announcement: [format!("{prefix}{problem}.")].into_iter().chain(news).collect(),
            beside,
        }
    }
}

#[cfg(test)]
mod tests;
