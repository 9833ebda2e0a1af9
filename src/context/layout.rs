//! The layout state of the page: which view, panels and menu are open. The link, the lesson and several components all
//! change it.

use partitura_engine::base::{KeyEncoding, KeyId};
use partitura_engine::sim::RealRecordLocation;
use partitura_exam::ClassPage;
use partitura_handbook::HandbookAddress;
use partitura_lesson::ViewId;
use partitura_lesson::practice::{PathId, PathPage, PracticeAddress};
use partitura_run::{RecordName, Side};
use partitura_scene::menu::Submenu;
use partitura_scene::target::Target;
use partitura_scene::views::log::OpenedReplica;

#[derive(Default)]
pub struct PageLayout {
    /// The records from real clients whose content is shown: the clicked record, once for each topic that has it.
    pub real_records: Vec<RealRecordLocation>,
    /// Whether the start page is shown, and no run.
    pub is_at_start: bool,
    /// The page that is shown instead of the start page.
    pub(super) site_page: Option<SitePage>,
    /// Whether a lesson shows its views, its timeline and its rarer buttons.
    pub has_lesson_tools: bool,
    /// Whether runs are shown as slides.
    pub is_presenting: bool,
    /// Whether the ready-made class is being presented.
    pub(super) is_class: bool,
    /// Whether the page is embedded in another page. It is then always shown as a slide, and persists nothing.
    pub is_embedded: bool,
    /// The page from which the run was opened, and to which it links back.
    pub path: Option<PathId>,

    pub view: ViewId,
    /// Whether a step of the lesson has opened the view.
    pub(super) is_view_led: bool,
    /// The record key whose route to a partition *Flow* and *Keys* show. If `None`, *Keys* shows the hottest key.
    pub key: Option<(String, KeyEncoding)>,
    /// Whether `key` came from the open step's input. If so, it is cleared when the step ends.
    pub(super) is_key_from_step: bool,
    /// The record that the user has clicked. The pictures name it, and *Flow* lists its attempts.
    pub record: Option<RecordName>,
    /// The replica whose files the view *Log* shows.
    pub replica: Option<OpenedReplica>,
    /// The selected element of the picture, whose events are listed.
    pub selected: Option<Target>,

    pub is_text_folded: bool,
    pub is_panel_folded: bool,
    /// Whether the seed, the digest, the last event and the microseconds are shown.
    pub has_run_details: bool,
    pub tab: PanelTab,
    /// The key by which the lesson wants the tab *Read* filtered, and a counter that grows with each such request.
    pub read_key: (Option<KeyId>, u64),
    /// The side whose run the panel shows in a comparison.
    pub side: Side,
    pub pane: Pane,
    /// The open menu, and its position in the window.
    pub menu: Option<(MenuKind, (f64, f64))>,
}

impl PageLayout {
    /// Returns the page that is shown instead of the start page, if any.
    pub fn site_page(&self) -> Option<&SitePage> {
        if self.is_at_start {
            self.site_page.as_ref()
        } else {
            None
        }
    }

    /// Whether neither a run nor another page is shown.
    pub fn shows_start_page(&self) -> bool {
        self.is_at_start && self.site_page.is_none()
    }

    /// Returns the address of the open practice page or cheat sheet, if one is shown.
    pub fn practice(&self) -> Option<&PracticeAddress> {
        match self.site_page()? {
            SitePage::Practice(address) => Some(address),
            SitePage::Handbook(_) | SitePage::Path(_) | SitePage::Class(_) => None,
        }
    }
}

/// A page without a run, other than the start page.
pub enum SitePage {
    Practice(PracticeAddress),
    Handbook(HandbookAddress),
    /// A page of the study plan for an interview.
    Path(PathPage),
    Class(ClassPage),
}

partitura_format::table! {
    /// A tab of the panel, with its title.
    #[derive(Default)]
    pub enum PanelTab: &'static str {
        #[default]
        Settings = "Settings",
        Read = "Read",
        Events = "Events",
        Result = "Result",
    }
}

partitura_format::table! {
    /// The part of a comparison that a narrow window shows, with its name.
    #[derive(Default)]
    pub enum Pane: &'static str {
        #[default]
        Left = "left",
        Right = "right",
        Table = "table",
    }
}

/// Identifies a menu: the context menu of an element of the picture, a submenu, or one of the page's own menus.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum MenuKind {
    Thing(Target),
    /// A menu opened by an entry of another menu.
    Submenu(Submenu),
    Compare,
    Lessons,
    More,
}
