//! What can happen to the page. Views and panels send these messages, and `app` handles them.

use crate::components::theme::Theme;
use crate::panel::events::Listed;
use partitura_engine::base::{BrokerId, EventId, KeyId, PartitionId};
use partitura_engine::trace::{Event, LedgerColumn};
use partitura_keys::KeyEncoding;
use partitura_run::intent::Intent;
use partitura_run::link::Origin;
use partitura_run::playback::{Playback, UndoDirection};
use partitura_run::turns::DuePart;
use partitura_run::view_id::{ChartLanes, ChartWindow, ViewId};
use partitura_run::{RecordName, Side};
use partitura_scene::brokers::Target;
use partitura_scene::menu::{MenuAction, Submenu};
use partitura_scene::panel::result::Trial;
use std::rc::Rc;

pub enum Msg {
    /// A part of the page is due to be drawn again.
    Due(DuePart),
    Intent(Intent),
    /// Does that, and shows the cluster.
    OnStage(Intent),
    Key(Key),
    Share,
    /// An input of the console: its kind, its text, and the name of a file.
    Console(String, String, String),
    Own(Own),
    Copy(String),
    /// Whether a text was copied.
    Copied(bool),
    Theme(Theme),
    SystemTheme,
    FoldReader(bool),
    FoldPanel(bool),
    Tab(usize),
    Listed(Listed),
    Select(Option<Target>),
    /// Narrows the reader's page to one subject.
    ReadAbout(Option<KeyId>),
    /// Opens or closes a menu, at a place of the window.
    Menu(Option<(MenuOf, (f64, f64))>),
    Does(MenuAction),
    /// Shows the causes of an event.
    Why(Event),
    WhyOf(EventId),
    CloseWhy,
    /// Opens the panel at a setting.
    Setting(&'static str),
    /// Lists the records of a column of the ledger.
    Column(Option<LedgerColumn>),
    /// Plays the run again with other settings.
    Try(Trial),
    CloseTrial,
    /// The name of a file that was read, with its text or a problem.
    File(String, Result<String, String>),
    CloseProblems,
    ToastOver,
    /// Puts another run beside this one, or removes it.
    Compare(Option<Trial>),
    /// Shows that side in the panel.
    Look(Side),
    Pane(Pane),
    /// Shows another number on a slide.
    NextNumber,
    /// Why slides cannot be shown.
    NoSlides(String),
    /// The browser starts or ends printing.
    Printing(bool),
    /// What came of an export, as a sentence.
    Outcome(String),
    /// The address bar has another link.
    Address,
    /// Whether the lesson of that link was loaded.
    Arrived(bool),
    /// The address bar is due to get the link of this moment.
    Written,
    View(ViewId),
    /// Another chart in the view of the groups.
    Chart(ChartLanes, ChartWindow),
    /// Follows a record in the view of the retries.
    Follow(Option<RecordName>),
    /// Shows the files of a copy in the view of the logs; `None` closes them.
    OpenLog(Option<(PartitionId, BrokerId)>),
    /// Shows in the view of the keys where that key goes.
    Where(String),
    KeyTyped((String, KeyEncoding)),
    /// Plays the run from its start with these settings.
    Load(Vec<(&'static str, String)>),
    /// Shows everything that can be changed, or the lesson again.
    Lab(bool),
    /// The picture on the start page is due to continue.
    LiveOn,
}

/// What happens to lessons of one's own.
pub enum Own {
    /// Removes a file from the list.
    Remove(String),
    /// Plays a draft of the editor.
    Play(Box<Playback>, Rc<Origin>),
    /// Shows the editor, or closes it.
    Dock(Option<web_sys::Node>),
    /// Why the editor or the Share dialog did not open.
    Failed(String),
}

/// What a narrow window shows of two runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Pane {
    #[default]
    Left,
    Right,
    Table,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub enum MenuOf {
    Thing(Target),
    /// A menu that an entry of another one opens.
    More(Submenu),
    Lessons,
    MoreMenu,
}

/// A key with a shortcut.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Key {
    TogglePlay,
    Step,
    StepBack,
    /// Five seconds forward, or back.
    Skip(bool),
    Revert(UndoDirection),
    Next,
    Back,
    Faster,
    Slower,
    /// The answer with that number, from 1.
    Choice(usize),
    Help,
    Present,
    /// Moves the keyboard focus into the picture.
    Picture,
}
