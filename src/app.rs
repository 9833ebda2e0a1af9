//! The page as a whole: the run on the screen, what is shown of it, and the handling of messages.

mod address;
mod asked;
mod author;
mod beside;
mod console;
mod files;
mod frames;
mod header;
mod keys;
mod keys_view;
mod lesson;
mod menus;
mod more;
mod own;
mod page;
mod practice;
mod shelf;
mod shown;
mod slides;
mod trials;
mod update;
mod views;

use crate::browser::announce;
use crate::components::notices::Problems;
use crate::components::theme::{SystemWatch, Theme};
use crate::msg::{Msg, Pane};
use crate::panel::events::why::Asked;
use crate::panel::events::{EventRow, Listed};
use crate::panel::read::ReadRow;
use address::Opened;
use beside::Beside;
use frames::{Frames, Refs};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use menus::OpenMenu;
use partitura_engine::base::KeyId;
use partitura_engine::observe::Drain;
use partitura_engine::trace::LedgerColumn;
use partitura_run::link::Origin;
use partitura_run::playback::Playback;
use partitura_run::turns::DuePart;
use partitura_run::view_id::{ChartLanes, ChartWindow, ViewId};
use partitura_run::{RecordName, Side};
use partitura_scene::brokers::Target;
use partitura_scene::panel::result::{self, KeptResult, LedgerRow, MergedRow, Trial};
use partitura_scene::panel::settings::Values;
use shown::OnStage;
use std::cell::RefCell;
use std::rc::Rc;
use yew::platform::spawn_local;
use yew::{Component, Context, Html, NodeRef};

/// Replaces the loading page by the app.
pub fn mount() {
    Theme::stored().apply();
    spawn_local(async {
        // The start page works meanwhile, so the address may need another lesson when the first one has arrived.
        while !address::has_lesson(address::scenario()) {
            if !address::load_lesson(address::scenario()).await {
                // There is nothing to show yet, so `static/boot.js` reports it.
                announce("lesson-missing");
                return;
            }
        }
        match gloo::utils::document().get_element_by_id("app") {
            Some(root) => yew::Renderer::<App>::with_root(root).render(),
            None => yew::Renderer::<App>::new().render(),
        };
    });
}

/// The tabs of the panel.
mod tab {
    /// Settings.
    pub(super) const CHANGE: usize = 0;
    /// What a consumer's application has read.
    pub(super) const PAGE: usize = 1;
    pub(super) const EVENTS: usize = 2;
    pub(super) const LEDGER: usize = 3;
}

struct App {
    playback: Rc<RefCell<Playback>>,
    look: Look,
    on_stage: OnStage,
    /// The right stage, while two runs are compared.
    beside: Option<Beside>,
    on_timeline: crate::timeline::Shown,
    on_panel: OnPanel,
    on_keys: keys_view::OnKeys,
    /// What the open view shows of each side.
    scenes: [Option<views::Scene>; 2],
    slides: slides::Slides,
    console: console::Console,
    refs: Refs,
    /// The field that asks for a file.
    file_field: NodeRef,
    /// Continues the picture on the start page.
    live: Option<Timeout>,
    toast: Option<(String, Timeout)>,
    problems: Option<Problems>,
    menu: Option<OpenMenu>,
    /// The step whose text is shown, and whether it asks.
    text_shown: Option<(usize, bool)>,
    /// The file or the task that the run starts from.
    origin: Option<Rc<Origin>>,
    /// The editor for lessons, while it is open.
    editor: Option<web_sys::Node>,
    /// The first ledger, and the trial that is compared with it.
    kept: Option<(Rc<KeptResult>, Trial)>,
    /// Writes the address bar.
    written: Option<Timeout>,
    /// Whether the person has changed anything since a link was opened. Before that, the address bar stays as it is.
    touched: bool,
    /// Whether the last intent is of a kind that comes many times a second.
    is_dragged: bool,
    _frames: Frames,
    _listeners: (keys::Keyboard, EventListener, SystemWatch),
}

/// What the person has arranged on the page.
#[derive(Default)]
struct Look {
    theme: Theme,
    reader_folded: bool,
    panel_folded: bool,
    tab: usize,
    listed: Listed,
    view_id: ViewId,
    /// Whether a step of the lesson has opened the view.
    led: bool,
    at_start: bool,
    /// Whether everything can be changed, and not only a lesson is shown.
    lab: bool,
    /// Whether the lesson is one of those before an interview.
    before_interview: bool,
    /// The side that the panel shows.
    side: Side,
    pane: Pane,
    is_printing: bool,
    /// Narrows the list of events.
    about: Option<Target>,
    /// Narrows the records on the reader's page.
    read_about: Option<KeyId>,
    column: Option<LedgerColumn>,
    /// The setting that the panel was last opened at, and a count of these requests.
    sought: Option<(&'static str, u32)>,
    /// The chart in the view of the groups.
    chart: (ChartLanes, ChartWindow),
    /// The record that is followed in the view of the retries.
    record: Option<RecordName>,
    /// The copy whose files the view of the logs shows.
    opened_log: Option<partitura_scene::log::scene::OpenedCopy>,
}

/// What the panel shows. Only the open tab is kept up to date.
#[derive(Default)]
struct OnPanel {
    values: Rc<Values>,
    rows: Rc<[ReadRow]>,
    subjects: Rc<[(KeyId, String)]>,
    drains: Rc<[Drain]>,
    processed: u64,
    late: u64,
    events: Rc<[EventRow]>,
    asked: Option<Rc<Asked>>,
    figures: result::ResultFigures,
    trials: Rc<[Trial]>,
    records: Rc<[LedgerRow]>,
    merged: Rc<[MergedRow]>,
    /// Refreshes of the page since the last one of the panel.
    passed: u32,
}

/// Whether the window is narrower than that, but has more than one column.
fn is_narrower(than: f64) -> bool {
    let width = gloo::utils::window().inner_width().ok();
    let width = width.and_then(|width| width.as_f64());
    width.is_some_and(|width| (761.0..than).contains(&width))
}

impl Component for App {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let at_start = address::is_start();
        let opened = if at_start {
            Opened::default()
        } else {
            address::open(true)
        };
        let place = opened.place;
        let playback = Rc::new(RefCell::new(opened.playback.unwrap_or_else(address::live)));
        let refs = Refs::default();
        let on_address = ctx.link().callback(|()| Msg::Address);
        let on_system = ctx.link().callback(|()| Msg::SystemTheme);
        let listeners = (
            keys::listen(ctx.link().callback(Msg::Key)),
            EventListener::new(&gloo::utils::window(), "hashchange", move |_| on_address.emit(())),
            SystemWatch::new(move || on_system.emit(())),
        );
        let key_in = |view_id| {
            if place.view_id == view_id {
                place.key.as_str()
            } else {
                ""
            }
        };
        let mut app = Self {
            on_stage: OnStage::of(&playback.borrow(), Side::Left, &OnStage::default()),
            beside: None,
            on_timeline: shown::timeline(&playback.borrow(), None),
            on_panel: OnPanel {
                values: Rc::new(Values::of(playback.borrow().run())),
                ..OnPanel::default()
            },
            look: Look {
                theme: Theme::stored(),
                // Two panels have no space beside the stage.
                panel_folded: is_narrower(1100.0),
                view_id: place.view_id,
                at_start,
                before_interview: place.before_interview,
                record: RecordName::parse(key_in(ViewId::Retries)).ok(),
                ..Look::default()
            },
            on_keys: keys_view::OnKeys::of(&playback.borrow(), key_in(ViewId::Keys), place.encoding),
            scenes: [None, None],
            slides: slides::Slides::at_start(ctx),
            console: console::Console::default(),
            file_field: NodeRef::default(),
            live: None,
            toast: None,
            problems: opened.problems,
            menu: None,
            text_shown: None,
            origin: place.origin.clone(),
            editor: None,
            kept: None,
            written: None,
            touched: false,
            is_dragged: false,
            _frames: Frames::start(playback.clone(), refs.clone(), ctx.link().callback(Msg::Due)),
            _listeners: listeners,
            playback: playback.clone(),
            refs,
        };
        more::watch_printing(ctx);
        console::listen(ctx);
        own::resume_editor(ctx);
        app.dock(None);
        app.make_space();
        app.follow_step();
        app.let_step_lead();
        app.choose_mode(place.is_moment);
        app.show_place();
        app.refresh(DuePart::All);
        app.keep_progress();
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        self.handle(ctx, msg)
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, _ctx: &Context<Self>, _first: bool) {
        self.scroll_to_text();
    }
}
