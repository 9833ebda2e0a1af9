//! A lesson on the page, and the lab, in which everything can be changed.

use super::{App, Msg, address, practice};
use crate::browser::media;
use crate::lesson::{progress, text};
use crate::start::live;
use gloo::timers::callback::Timeout;
use partitura_lesson::Answers;
use partitura_run::guess::Given;
use partitura_run::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::turns::DuePart;
use partitura_run::view_id::ViewId;
use partitura_scene::lesson::live::LivePicture;
use partitura_scene::menu::MenuAction;
use yew::{Context, Html, create_portal};

impl App {
    /// Shows a lesson only if it runs as written. Runs without steps, changed runs and single moments open the lab.
    pub(super) fn choose_mode(&mut self, is_moment: bool) {
        if practice::is_proof() {
            self.show_proof(is_moment);
        }
        let playback = self.playback.borrow();
        let is_unchanged = !playback.is_comparing() && playback.run().plan().changes() == 0;
        let is_lesson = !is_moment && playback.step().is_some() && is_unchanged;
        drop(playback);
        let is_led = self.look.view_id == ViewId::Brokers || self.look.led;
        self.look.lab = !(is_lesson && is_led);
        self.playback.borrow_mut().set_lesson(!self.look.lab);
    }

    pub(super) fn open_lab(&mut self) {
        if !self.look.lab && !self.look.at_start {
            self.look.lab = true;
            self.playback.borrow_mut().set_lesson(false);
        }
    }

    pub(super) fn go_to_lab(&mut self, ctx: &Context<Self>, lab: bool) {
        if lab {
            self.open_lab();
            self.say(ctx, "Click a broker to crash it, or change a setting. Then press Play.");
            self.refresh(DuePart::All);
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
            return;
        }
        self.look.lab = false;
        self.playback.borrow_mut().set_lesson(true);
        self.look.view_id = ViewId::Brokers;
        self.want(ctx, Intent::BackToLesson);
        self.let_step_lead();
    }

    /// In a lesson, the panel is there only if the step points at something in it.
    pub(super) fn shows_panel(&self) -> bool {
        let pointed = &self.on_stage.pointed;
        self.look.lab || pointed.page || pointed.ledger || !pointed.settings.is_empty()
    }

    /// The answer with that number, while a question is open.
    pub(super) fn choice(&self, number: usize) -> Option<Intent> {
        let playback = self.playback.borrow();
        let ask = playback.step()?.ask.as_ref().filter(|_| playback.is_asking())?;
        match &ask.answers {
            Answers::Choices(choices) if number <= choices.len() => Some(Intent::Answer(Given::Choice(number - 1))),
            _ => None,
        }
    }

    /// Remembers in the browser which lesson is open, and which ones are done.
    pub(super) fn keep_progress(&self) {
        if self.slides.is_embedded {
            return;
        }
        let playback = self.playback.borrow();
        let scenario = playback.run().scenario();
        if self.look.at_start || self.origin.is_some() || scenario.steps.is_empty() || practice::is_proof() {
            return;
        }
        if playback.step_number() + 1 == scenario.steps.len() && !playback.is_asking() {
            progress::finish(&scenario.id);
        } else {
            let question = scenario.question.as_ref().unwrap_or(&scenario.title);
            progress::open(&scenario.id, playback.step_number(), question);
        }
    }

    pub(super) fn text(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let link = ctx.link();
        text::view(&text::Props {
            playback,
            is_file: self.origin.is_some(),
            before_interview: self.look.before_interview,
            on_intent: link.callback(Msg::Intent),
            on_fold: link.callback(|_| Msg::FoldReader(true)),
            on_open: link.callback(|id| Msg::Does(MenuAction::Open(id))),
        })
    }

    /// Scrolls to the top when another text is shown. On a phone, the page itself scrolls.
    pub(super) fn scroll_to_text(&mut self) {
        let is_shown = !self.look.at_start && !self.look.reader_folded && self.look.view_id.is_of_the_run();
        let playback = self.playback.borrow();
        let text = is_shown.then(|| (playback.step_number(), playback.is_asking()));
        if text == std::mem::replace(&mut self.text_shown, text) || text.is_none() {
            return;
        }
        if let Ok(Some(body)) = gloo::utils::document().query_selector(".lesson-body") {
            body.set_scroll_top(0);
        }
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    }
}

/// Pause between two clips.
const PAUSE_MS: u32 = 2_500;
/// Steps of the lesson that are played in turn: the crash, and the new leader.
const LIVE_STEPS: usize = 2;

impl App {
    /// Closes the run, and shows the start page.
    pub(super) fn go_to_start(&mut self) {
        self.put(address::live(), None);
        self.look.at_start = true;
        self.look.before_interview = false;
        self.touched = false;
        self.problems = None;
        self.show_place();
        self.refresh(DuePart::All);
    }

    /// Tells the styles whether a run is open. `static/boot.js` does so until the app is loaded.
    pub(super) fn show_place(&self) {
        if let Some(root) = gloo::utils::document().document_element() {
            let _ = root.set_attribute("data-place", if self.look.at_start { "start" } else { "run" });
        }
    }

    /// On the start page, the next clip follows after a pause.
    pub(super) fn at_rest(&mut self, ctx: &Context<Self>) {
        let prefers_stillness = media("(prefers-reduced-motion: reduce)").is_some_and(|query| query.matches());
        if !self.look.at_start || prefers_stillness || practice::is_open() {
            return;
        }
        let link = ctx.link().clone();
        self.live = Some(Timeout::new(PAUSE_MS, move || link.send_message(Msg::LiveOn)));
    }

    pub(super) fn live_on(&mut self) {
        self.live = None;
        if !self.look.at_start {
            return;
        }
        let mut playback = self.playback.borrow_mut();
        let step = (playback.step_number() + 1) % LIVE_STEPS;
        playback.execute(Intent::GoToStep(step));
        playback.execute(Intent::Answer(Given::Pass));
        playback.forget_versions();
    }

    /// The picture, in its place in `index.html`.
    pub(super) fn start_page(&self) -> Html {
        let Some(place) = gloo::utils::document().get_element_by_id("live") else {
            return Html::default();
        };
        let _ = place.set_attribute("data-live", "");
        let playback = self.playback.borrow();
        let picture = LivePicture::of(&self.on_stage.view, &self.on_stage.palette);
        let headline = playback.run().account().headline();
        let news = headline.filter(|news| news.at_us > 5_000_000);
        create_portal(live::view(&picture, news, playback.later()), place)
    }
}
