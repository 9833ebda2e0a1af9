//! What a person can do with the run on the screen.

use crate::controls::guess::GivenAnswer;
use crate::controls::preset::Preset;
use crate::controls::stage::{Fix, StageChange, StageTab};
use crate::time::landmark::Landmark;
use crate::{Plan, Side, TargetSides};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::setup::Setting;
use partitura_engine::sim::{Command, Selection};
use partitura_lesson::Speed;

/// An action on the run. Clicks and keys create it, and the playback carries it out or says why not.
#[derive(Debug, Clone, PartialEq)]
pub enum Intent {
    /// Plays or pauses. In a lesson, it repeats a clip that is over.
    TogglePlay,
    /// Pauses, and advances to the next event.
    StepEvent,
    /// Pauses, and goes back one event.
    StepBack,
    /// Goes back to the start of the run. The user's actions are replayed.
    Restart,
    /// Sets how fast virtual time passes. The run itself does not change.
    Speed(Speed),
    /// Opens the next step of the lesson. After the last step, it shows the summary. On the stage, it plays to the next
    /// milestone.
    NextStep,
    /// Opens the step before. At the first step, it plays that clip again. On the stage, it goes back a milestone.
    PreviousStep,
    /// Opens the lesson step with this index, or replays its clip if it is already open.
    GoToStep(usize),
    /// Plays the clip of a step that waits for the reader. Does nothing otherwise.
    PlayClip,
    /// Answers the question of the open step, and plays its clip. Does nothing if no question is open. An action can be
    /// followed by another one, which is played from the same moment.
    Answer(GivenAnswer),
    /// Skips the rest of the open step's clip, and gives the verdict on its question.
    FinishClip,
    /// Operates the control of the open step.
    Control(ControlInput),
    /// Undoes all changes, and continues the lesson at the open step.
    BackToLesson,
    /// Re-enables the scenario's scripted commands that a change by the user had suppressed.
    ReleaseScript,
    /// Jumps ahead to the result of the last change, such as a new leader.
    GoToOutlook,
    /// Changes a setting, given its value as text. The run restarts unless the setting is live.
    Set(&'static Setting, String),
    /// Changes the seed, given as text. The run restarts.
    SetSeed(String),
    /// Executes a command now, in both runs if two are compared.
    Act(Command),
    /// Shows another topic or group.
    Show(Selection),
    /// Follows the next record of the shown topic through the map.
    FollowRecord,
    /// Continues with a changed design. The text names the change, for the message *Undone: …*.
    Edit(Box<Plan>, String),
    /// Plays another run of the same design in real time, starting at the given time. The text says what happens in
    /// that run.
    Watch(Box<Plan>, Micros, String),
    /// Presses a button of the free mode.
    Try(Preset),
    /// Makes the change of a control of the stage.
    Adjust(StageChange),
    /// Opens a tab of the stage.
    OpenTab(StageTab),
    /// Chooses the key that the stage's controls for one key are about, by its index among the named keys.
    ChooseKey(usize),
    /// Opens the table that compares the fixes for the hot key from this moment, or closes it.
    CompareFixes(bool),
    /// Plays a fix of that table, from its moment.
    PlayFix(Fix),
    /// Starts a new run, twice: the same crash with `acks=1` and with `acks=all`.
    CompareAcks,
    /// Cuts a broker off from the others, and kills it a moment later. No setting changes.
    CrashAtWorstMoment(BrokerId),
    /// Kills a consumer of the shown group at the worst moment for its commits.
    CrashConsumer(u8),
    /// Stops the shown group, resets its offsets by a few records, and starts it.
    Replay,
    /// Pauses at that moment.
    GoTo(Micros),
    /// Returns to the present of a run with real clients, and follows it again. Applies only to such live runs.
    GoToPresent,
    /// Pauses at a marker of the timeline. In a lesson, the step at that time is opened.
    GoToMark(Micros),
    /// Pauses at a position on the timeline, given as a fraction from 0 to 1.
    Scrub(f64),
    /// Skips five seconds forward or back, and pauses.
    Skip {
        /// Whether to skip forward rather than back.
        forward: bool,
    },
    /// Runs to the next event of that kind.
    Next(Landmark),
    /// Goes back to the last event of that kind.
    Previous(Landmark),
    /// Runs to the first moment at which a condition holds: `lag > 100`.
    RunUntil(String),
    /// Switches to the branch with this index.
    Return(usize),
    /// Undoes or redoes the last change.
    Revert(UndoDirection),
    /// Plays another run up to this moment. The text says what is different in it.
    Play(Box<Plan>, String),
    /// Opens a second run for comparison: of the given plan, or of the same plan if `None`.
    Compare(Option<Box<Plan>>),
    /// Ends the comparison, and keeps that run.
    Keep(Side),
    /// Chooses which of the compared runs later setting changes apply to: one or both.
    On(TargetSides),
    /// Copies the value of the named setting from the given side to the other run.
    Alike(&'static str, Side),
    /// Handles everything that is due in this microsecond, so that a link to this moment reproduces the same state.
    Settle,
    /// Undoes all changes and actions.
    Forget,
    /// Ends a fast run or a search, and pauses at the moment that it has reached.
    StopSeeking,
}

/// The user's input to the control of a lesson step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ControlInput {
    /// Chooses a value of a slider or a choice, by its index.
    Value(usize),
    /// Presses the button.
    Press,
    /// Sends a record with that key.
    Send(String),
}

/// Whether to undo or to redo a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UndoDirection {
    /// To the version before the last change.
    Undo,
    /// To the version that was undone last.
    Redo,
}
