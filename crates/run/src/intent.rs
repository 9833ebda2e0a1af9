//! What a person can do with the run on the screen.

use crate::guess::Given;
use crate::landmark::Landmark;
use crate::preset::Preset;
use crate::{On, Plan, Side};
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
    /// Back to the start. The actions of the person are repeated.
    Restart,
    /// Sets how fast virtual time passes. The run itself does not change.
    Speed(Speed),
    /// Opens the next step of the lesson, and plays its clip. After the last step, it shows the summary.
    NextStep,
    /// Opens the step before. At the first step, it plays that clip again.
    PreviousStep,
    /// From 0. Plays the clip again if the step is open.
    GoToStep(usize),
    /// Answers the question of the open step, and plays its clip. Does nothing if no question is open.
    Answer(Given),
    /// Skips the rest of the open step's clip, and gives the verdict on its question.
    FinishClip,
    /// Operates the control of the open step.
    Control(ControlInput),
    /// Undoes all changes, and continues the lesson at the open step.
    BackToLesson,
    /// Lets the scenario continue beside the changes of the person.
    ReleaseScript,
    /// Goes to the result of the last change.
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
    /// Goes on with a changed design. The text names the change, after *Undone:*.
    Edit(Box<Plan>, String),
    /// Plays another run of the same design from that moment on, in real time. The text says what happens in it.
    Watch(Box<Plan>, Micros, String),
    /// Sets up one of the five subjects, and plays it.
    Try(Preset),
    /// Plays the crash of the last preset again, with `acks=all`.
    CrashAgainWithAcksAll,
    /// Cuts a broker off from the others, and kills it a second later. No setting changes.
    CrashAtWorstMoment(BrokerId),
    /// Pauses at that moment.
    GoTo(Micros),
    /// Follows the present of a run with real clients again. Other runs have none.
    GoToPresent,
    /// Pauses at a mark of the timeline. In a lesson the text follows.
    GoToMark(Micros),
    /// Pauses at a place of the timeline, from 0 to 1.
    Scrub(f64),
    /// Pauses five seconds later, or earlier.
    Skip {
        /// `false` goes back.
        forward: bool,
    },
    /// Runs to the next event of that kind.
    Next(Landmark),
    /// Goes back to the last event of that kind.
    Previous(Landmark),
    /// Runs to the first moment at which a condition holds: `lag > 100`.
    RunUntil(String),
    /// Goes to the branch with that number, from 0.
    Return(usize),
    /// Undoes the last change, or makes it again.
    Revert(UndoDirection),
    /// Plays another run up to this moment. The text says what is different in it.
    Play(Box<Plan>, String),
    /// Puts another run beside this one: of that plan, or the same again.
    Compare(Option<Box<Plan>>),
    /// Ends the comparison, and keeps that run.
    Keep(Side),
    /// Later settings apply to that run, or to both.
    On(On),
    /// Gives the other run the same value of a setting as that side.
    Alike(&'static str, Side),
    /// Handles everything that is due in this microsecond, so that a link to this moment finds the same.
    Settle,
    /// Undoes all changes and actions.
    Forget,
    /// Ends a fast run or a search, and pauses at the moment that it has reached.
    StopSeeking,
}

/// What the reader does with a control.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ControlInput {
    /// Chooses a value of a slider or a choice, by its index.
    Value(usize),
    /// Presses the button.
    Press,
    /// Sends a record with that key.
    Send(String),
}

/// One of the two lists of versions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum UndoDirection {
    /// To the version before the last change.
    Undo,
    /// To the version that was undone last.
    Redo,
}
