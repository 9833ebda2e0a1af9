//! The handling of messages.

use super::shown::{self, OnStage};
use super::{App, Msg, address, own, tab};
use crate::browser::announce;
use crate::components::notices::Problems;
use crate::msg::Key;
use gloo::timers::callback::Timeout;
use partitura_run::account::reading::ProcessedRecords;
use partitura_run::intent::Intent;
use partitura_run::playback::{Answer, Playback};
use partitura_run::turns::DuePart;
use partitura_run::view_id::ViewId;
use partitura_run::{Side, speed};
use partitura_scene::brokers::Target;
use partitura_scene::panel::settings::Values;
use partitura_scene::slides::beat::Beat;
use std::rc::Rc;
use yew::Context;
use yew::platform::spawn_local;

/// How long a toast stays.
const TOAST_MS: u32 = 4_000;
/// How often the address bar follows a run that is played.
const WRITTEN_EVERY_MS: u32 = 1_500;
/// While the run is played, the panel is refreshed once for this many refreshes of the rest.
const PANEL_EVERY: u32 = 3;

impl App {
    pub(super) fn handle(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Due(due) => {
                let news = self.playback.borrow_mut().take_news();
                news.into_iter().for_each(|news| self.say(ctx, news));
                self.continue_console(ctx);
                self.refresh(due);
                self.write_soon(ctx);
                if due == DuePart::All {
                    self.at_rest(ctx);
                }
            }
            Msg::Lab(lab) => self.go_to_lab(ctx, lab),
            Msg::LiveOn => self.live_on(),
            Msg::Intent(intent) => self.want(ctx, intent),
            Msg::Key(key) => return self.key(ctx, key),
            Msg::Console(kind, text, name) => self.console_input(ctx, &kind, &text, &name),
            Msg::Share => self.share(ctx),
            Msg::Own(own) => self.own(ctx, own),
            Msg::Copy(text) => address::copy_text(&text, ctx.link().callback(Msg::Copied)),
            Msg::Copied(true) => self.say(ctx, "Copied."),
            Msg::Copied(false) => {
                self.say(ctx, "The browser does not allow copying. Select the text instead.");
            }
            Msg::Theme(theme) => {
                self.look.theme = theme;
                theme.store();
                theme.apply();
                self.refresh(DuePart::All);
            }
            Msg::SystemTheme => {
                self.look.theme.apply();
                self.refresh(DuePart::All);
            }
            Msg::FoldReader(folded) => self.look.reader_folded = folded,
            Msg::FoldPanel(folded) => {
                self.look.panel_folded = folded;
                self.refresh_panel();
            }
            Msg::Tab(tab) => {
                self.look.tab = tab;
                self.refresh_panel();
            }
            Msg::Listed(listed) => {
                self.look.listed = listed;
                self.refresh_panel();
            }
            Msg::Select(target) => match target.filter(|_| self.look.about != target) {
                Some(target) => self.show_events_of(target),
                None => {
                    self.look.about = None;
                    self.on_panel.asked = None;
                    self.refresh_panel();
                }
            },
            Msg::ReadAbout(subject) => {
                self.look.read_about = subject;
                self.refresh_panel();
            }
            Msg::Menu(None) => self.menu = None,
            Msg::Menu(Some((of, at))) => self.open_menu(of, at),
            Msg::Does(does) => self.does(ctx, does),
            Msg::Why(event) => self.why(&event),
            Msg::WhyOf(id) => self.why_of(ctx, id),
            Msg::CloseWhy => self.close_why(),
            Msg::Setting(name) => self.seek_setting(name),
            Msg::Column(column) => {
                self.look.column = column;
                self.refresh_panel();
            }
            Msg::Try(trial) => self.try_with(ctx, trial),
            Msg::CloseTrial => self.kept = None,
            Msg::File(name, text) => self.open_file(ctx, &name, text),
            Msg::CloseProblems => self.problems = None,
            Msg::ToastOver => self.toast = None,
            Msg::Compare(trial) => self.compare(ctx, trial),
            Msg::Look(side) => {
                self.look.side = side;
                self.refresh_panel();
            }
            Msg::Pane(pane) => self.look.pane = pane,
            Msg::NextNumber => self.slides.turns += 1,
            Msg::NoSlides(problem) => {
                self.slides.on = false;
                self.say(ctx, problem);
            }
            Msg::Printing(is_printing) => self.set_printing(is_printing),
            Msg::Outcome(text) => self.say(ctx, text),
            Msg::Address | Msg::Arrived(true) => self.open_address(ctx),
            Msg::Arrived(false) => self.lesson_is_missing(ctx),
            Msg::View(view_id) => self.enter(ctx, view_id),
            Msg::Chart(reading, window) => {
                self.look.chart = (reading, window);
                Side::ALL.into_iter().for_each(|side| self.refresh_scene(side));
            }
            Msg::Follow(record) => {
                self.look.record = record;
                self.arranged(ctx);
            }
            Msg::OpenLog(copy) => self.open_log(ctx, copy),
            Msg::Where(key) => self.show_key(ctx, key),
            Msg::KeyTyped(key) => {
                self.touched = true;
                self.on_keys.key = key;
                self.write_soon(ctx);
                return false;
            }
            Msg::OnStage(intent) => {
                self.look.view_id = ViewId::Brokers;
                self.want(ctx, intent);
                if !self.playback.borrow().is_playing() {
                    self.want(ctx, Intent::TogglePlay);
                }
            }
            Msg::Load(settings) => self.play_load(ctx, &settings),
            Msg::Written => {
                self.written = None;
                if self.look.at_start {
                    return false;
                }
                // If the run does not fit in a link, sharing it reports that.
                let _ = address::write(&self.playback.borrow(), self.place());
                return false;
            }
        }
        true
    }

    fn key(&mut self, ctx: &Context<Self>, key: Key) -> bool {
        let speed = self.playback.borrow().speed();
        let intent = match key {
            Key::TogglePlay => Intent::TogglePlay,
            Key::Step => Intent::StepEvent,
            Key::StepBack => Intent::StepBack,
            Key::Skip(forward) => Intent::Skip { forward },
            Key::Revert(way) => Intent::Revert(way),
            Key::Next | Key::Back if self.slides.on && !self.look.at_start => {
                self.turn_slide(ctx, key == Key::Next);
                return true;
            }
            Key::Next => Intent::NextStep,
            Key::Back => Intent::PreviousStep,
            Key::Faster => Intent::Speed(speed::faster(speed)),
            Key::Slower => Intent::Speed(speed::slower(speed)),
            Key::Choice(number) => match self.choice(number) {
                Some(answer) => answer,
                None => return false,
            },
            Key::Present => {
                self.present(ctx);
                return true;
            }
            Key::Picture => {
                announce("picture");
                return false;
            }
            Key::Help => {
                announce("legend");
                return false;
            }
        };
        self.want(ctx, intent);
        true
    }

    pub(super) fn want(&mut self, ctx: &Context<Self>, intent: Intent) {
        self.touched = true;
        self.slides.beat = Beat::Watch;
        let open = |playback: &Playback| (playback.step_number(), playback.is_asking());
        let before = open(&self.playback.borrow());
        // A problem with a setting is shown beside it.
        let is_setting = matches!(intent, Intent::Set(..));
        self.is_dragged = matches!(intent, Intent::Scrub(_) | Intent::Skip { .. } | Intent::StepBack);
        let is_revert = matches!(intent, Intent::Revert(_) | Intent::Return(_));
        // A change of the run leaves the lesson.
        if matches!(
            intent,
            Intent::Act(_) | Intent::Set(..) | Intent::Play(..) | Intent::Compare(_)
        ) {
            self.open_lab();
        }
        let topic = |playback: &Playback| playback.run().focus().topic().name.clone();
        let topic_before = topic(&self.playback.borrow());
        let answer = self.playback.borrow_mut().execute(intent);
        // Undo and redo can lead to a changed run, too.
        if is_revert && (self.playback.borrow().is_off_the_story() || self.playback.borrow().is_comparing()) {
            self.open_lab();
        }
        if is_revert {
            self.kept = None;
        }
        if topic(&self.playback.borrow()) != topic_before {
            // They name partitions, keys and records of the other topic.
            (self.look.about, self.look.read_about, self.look.record, self.kept) = (None, None, None, None);
        }
        if self.editor.is_some() {
            announce("run-changed");
        }
        match answer {
            Answer::Said(text) => self.say(ctx, text),
            Answer::Refused(text) if !is_setting => self.say(ctx, text),
            Answer::Done | Answer::Refused(_) => {}
        }
        if open(&self.playback.borrow()) != before {
            self.follow_step();
            self.follow_to_view();
        }
        self.refresh(DuePart::All);
        self.keep_progress();
        self.write_soon(ctx);
    }

    /// Opens the tab that the open step points at, and narrows the reader's page to the key that it points at.
    pub(super) fn follow_step(&mut self) {
        self.slides.beat = Beat::Watch;
        self.on_stage = OnStage::of(&self.playback.borrow(), Side::Left, &self.on_stage);
        let pointed = &self.on_stage.pointed;
        if pointed.page {
            self.look.tab = tab::PAGE;
            let key = pointed.stage.iter().find_map(|target| match target {
                Target::Key(key) => Some(*key),
                _ => None,
            });
            self.look.read_about = key.filter(|key| key.index() < ProcessedRecords::SUBJECTS);
        } else if pointed.ledger {
            self.look.tab = tab::LEDGER;
        } else if !pointed.settings.is_empty() {
            self.look.tab = tab::CHANGE;
        }
    }

    pub(super) fn say(&mut self, ctx: &Context<Self>, text: impl Into<String>) {
        let link = ctx.link().clone();
        let over = Timeout::new(TOAST_MS, move || link.send_message(Msg::ToastOver));
        self.toast = Some((text.into(), over));
    }

    pub(super) fn refresh(&mut self, due: DuePart) {
        for side in Side::ALL
            .into_iter()
            .filter(|side| [DuePart::All, DuePart::Stage(*side)].contains(&due))
        {
            match side {
                Side::Left => {
                    self.on_stage = OnStage::of(&self.playback.borrow(), side, &self.on_stage);
                    self.refresh_menu();
                }
                Side::Right => self.refresh_beside(),
            }
            self.refresh_scene(side);
        }
        if matches!(due, DuePart::Stage(_)) {
            return;
        }
        let followed = self
            .look
            .record
            .as_ref()
            .filter(|_| self.look.view_id == ViewId::Retries);
        self.on_timeline = shown::timeline(&self.playback.borrow(), followed);
        self.refs.span.set(self.on_timeline.span_us);
        self.refresh_keys_view();
        self.on_panel.passed += 1;
        // The table and the panel take turns.
        if due == DuePart::All || self.on_panel.passed == 1 {
            self.refresh_table();
        }
        if due == DuePart::All || self.on_panel.passed >= PANEL_EVERY {
            self.refresh_panel();
        }
    }

    pub(super) fn refresh_panel(&mut self) {
        self.on_panel.passed = 0;
        if !self.shows_panel() || self.look.panel_folded {
            return;
        }
        if self.look.tab == tab::LEDGER {
            return self.refresh_ledger();
        }
        let playback = self.playback.borrow();
        let run = self.looked(&playback);
        let palette = self.stage_of(self.look.side).palette.clone();
        match self.look.tab {
            tab::CHANGE => {
                let values = Values::of(playback.runs().or_left(playback.on().shown()));
                if *self.on_panel.values != values {
                    self.on_panel.values = Rc::new(values);
                }
            }
            tab::PAGE => {
                let reading = &run.account().reading;
                (self.on_panel.processed, self.on_panel.late) = (reading.processed(), reading.late());
                self.on_panel.drains = self.stage_of(self.look.side).captions.drains.iter().copied().collect();
                self.on_panel.rows = shown::read_rows(run, &palette, self.look.read_about);
                self.on_panel.subjects = shown::subjects(run, &palette, self.look.read_about);
            }
            _ => self.on_panel.events = shown::event_rows(run, self.look.listed, self.look.about),
        }
    }

    fn share(&mut self, ctx: &Context<Self>) {
        // The link is that of this moment, so the run waits while the dialog is open.
        let is_playing = self.playback.borrow().is_playing();
        self.want(ctx, if is_playing { Intent::TogglePlay } else { Intent::Settle });
        own::open_tool(ctx, if self.editor.is_some() { "editor" } else { "share" }, "share");
    }

    /// The address bar follows each action at once, and a run that is played or dragged now and then: browsers refuse
    /// many changes in a short time. It stays as it is until the person does something.
    pub(super) fn write_soon(&mut self, ctx: &Context<Self>) {
        if !self.touched || self.look.at_start {
            return;
        }
        if !self.playback.borrow().is_playing() && !self.is_dragged {
            self.written = None;
            let _ = address::write(&self.playback.borrow(), self.place());
        } else if self.written.is_none() {
            let link = ctx.link().clone();
            self.written = Some(Timeout::new(WRITTEN_EVERY_MS, move || link.send_message(Msg::Written)));
        }
    }

    /// Opens the link in the address bar, once its lesson is loaded.
    pub(super) fn open_address(&mut self, ctx: &Context<Self>) {
        let scenario = address::scenario();
        if !address::has_lesson(scenario) {
            // Until then, the address bar keeps its link.
            self.touched = false;
            self.written = None;
            let on_arrived = ctx.link().callback(Msg::Arrived);
            return spawn_local(async move { on_arrived.emit(address::load_lesson(scenario).await) });
        }
        if address::is_start() {
            return self.go_to_start();
        }
        let was_at_start = std::mem::take(&mut self.look.at_start);
        let opened = address::open(was_at_start);
        // If the link could not be opened, the address bar gets the link of the run that stays.
        self.touched = opened.playback.is_none();
        if let Some(playback) = opened.playback {
            self.put(playback, opened.place.origin.clone());
        }
        self.problems = opened.problems;
        let is_moment = opened.place.is_moment;
        self.go_to(opened.place);
        self.let_step_lead();
        self.choose_mode(is_moment);
        self.show_place();
        self.refresh(DuePart::All);
        self.keep_progress();
        self.write_soon(ctx);
    }

    /// The open run stays, and the address bar gets its link back.
    fn lesson_is_missing(&mut self, ctx: &Context<Self>) {
        self.look.at_start = false;
        self.show_place();
        self.problems = Some(Problems {
            title: "This lesson did not arrive.".to_owned(),
            outcome: "The run that was open stays.".to_owned(),
            lines: vec!["Check the connection, then reload the page and choose the lesson again.".to_owned()],
        });
        self.touched = true;
        self.write_soon(ctx);
    }
}
