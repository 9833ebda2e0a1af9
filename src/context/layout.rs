//! What is open on the page. The link, the lesson and several components decide this together.

use partitura_engine::base::KeyId;
use partitura_engine::sim::RealRecordPlace;
use partitura_exam::ClassPage;
use partitura_keys::KeyEncoding;
use partitura_lesson::ViewId;
use partitura_lesson::practice::{PathId, PathPage, PracticeAddress};
use partitura_library::handbook::HandbookAddress;
use partitura_run::{RecordName, Side};
use partitura_scene::menu::Submenu;
use partitura_scene::target::Target;
use partitura_scene::views::log::OpenedReplica;

#[derive(Default)]
pub struct PageLayout {
    /// The real records whose content is shown: those with the clicked name, one in each topic.
    pub real_records: Vec<RealRecordPlace>,
    /// Whether the start page is shown, and no run.
    pub is_at_start: bool,
    /// The page that takes the place of the start page.
    pub(super) site_page: Option<SitePage>,
    /// Whether everything can be changed, and not only a lesson is shown.
    pub is_lab: bool,
    /// Whether runs are shown as slides.
    pub is_presenting: bool,
    /// Whether the ready class is presented.
    pub(super) is_class: bool,
    /// Whether the page is a part of another one. It then stays a slide, and remembers nothing.
    pub is_embedded: bool,
    /// Whether the editor is beside the run.
    pub is_editing: bool,
    /// The page that has led to the run, and that it leads back to.
    pub path: Option<PathId>,

    pub view: ViewId,
    /// Whether a step of the lesson has opened the view.
    pub(super) is_view_led: bool,
    /// The lesson's view, while its reader looks at another one.
    pub(super) lesson_view: Option<ViewId>,
    /// The key whose way *Flow* and *Keys* show. Without one, *Keys* shows the hottest.
    pub key: Option<(String, KeyEncoding)>,
    /// Whether `key` came from the open step's input. If so, it is cleared when the step ends.
    pub(super) is_key_from_step: bool,
    /// The record that the view *Retries* follows.
    pub record: Option<RecordName>,
    /// The copy whose files the view *Log* shows.
    pub copy: Option<OpenedReplica>,
    /// The thing in the picture whose events are listed.
    pub selected: Option<Target>,

    pub is_text_folded: bool,
    pub is_panel_folded: bool,
    /// Whether the seed, the digest, the last event and the microseconds are shown.
    pub has_run_details: bool,
    pub tab: PanelTab,
    /// The key whose records the lesson wants to have in *Read*, and a count of its wishes.
    pub read_key: (Option<KeyId>, u64),
    /// Of two runs, the one that the panel shows.
    pub side: Side,
    pub pane: Pane,
    /// The open menu, and its place in the window.
    pub menu: Option<(MenuOf, (f64, f64))>,
}

impl PageLayout {
    /// What is shown instead of the start page.
    pub fn site_page(&self) -> Option<&SitePage> {
        self.site_page.as_ref().filter(|_| self.is_at_start)
    }

    /// Whether neither a run nor another page is shown.
    pub fn shows_start_page(&self) -> bool {
        self.is_at_start && self.site_page.is_none()
    }

    /// What is shown of the practice or the cheat sheet.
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
    /// Of the path before an interview.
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
    /// What a narrow window shows of two runs, with its name.
    #[derive(Default)]
    pub enum Pane: &'static str {
        #[default]
        Left = "left",
        Right = "right",
        Table = "table",
    }
}

/// What a menu is about.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum MenuOf {
    Thing(Target),
    /// A menu that an entry of another one opens.
    Submenu(Submenu),
    Compare,
    Lessons,
    More,
}
