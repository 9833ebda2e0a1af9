//! The page as a slide: *Present*, and `?embed`.

use super::{App, Msg};
use crate::browser::{call_tool, storage};
use crate::components::button::button;
use crate::components::topics;
use crate::msg::Key;
use crate::slides::parts;
use partitura_run::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::turns::DuePart;
use partitura_run::{Run, Side};
use partitura_scene::brokers::aside::Aside;
use partitura_scene::lesson::order::next_after;
use partitura_scene::menu::MenuAction;
use partitura_scene::slides::beat::{Beat, Move};
use partitura_scene::slides::number;
use yew::platform::spawn_local;
use yew::{Context, Html, html};

const STORED_AS: &str = "partitura.present";

#[derive(Default)]
pub(super) struct Slides {
    /// Whether runs are shown as slides.
    pub(super) on: bool,
    /// Whether the page is a part of another one. It then stays a slide, and remembers nothing.
    pub(super) is_embedded: bool,
    pub(super) beat: Beat,
    /// How often another number was asked for.
    pub(super) turns: usize,
}

impl Slides {
    /// As the address says, or as the person has left it.
    pub(super) fn at_start(ctx: &Context<App>) -> Self {
        let query = gloo::utils::window().location().search().unwrap_or_default();
        let is_embedded = query
            .split(['?', '&'])
            .any(|part| part.split('=').next() == Some("embed"));
        let stored = storage().and_then(|storage| storage.get_item(STORED_AS).ok().flatten());
        let slides = Self {
            on: is_embedded || stored.as_deref() == Some("on"),
            is_embedded,
            ..Self::default()
        };
        if slides.on {
            slides.tell_tool(ctx);
        }
        slides
    }

    fn tell_tool(&self, ctx: &Context<App>) {
        let (on, link) = (self.on, ctx.link().clone());
        spawn_local(async move {
            if let Err(problem) = call_tool("tools/slide", "show", &[on.into()]).await {
                link.send_message(Msg::NoSlides(problem));
            }
        });
    }
}

impl App {
    /// Starts or ends *Present*.
    pub(super) fn present(&mut self, ctx: &Context<Self>) {
        if self.slides.is_embedded || self.look.at_start {
            return;
        }
        self.slides.on = !self.slides.on;
        self.toast = None;
        if let Some(storage) = storage() {
            let _ = storage.set_item(STORED_AS, if self.slides.on { "on" } else { "off" });
        }
        self.slides.tell_tool(ctx);
        self.refresh(DuePart::All);
    }

    /// A key of the remote control.
    pub(super) fn turn_slide(&mut self, ctx: &Context<Self>, is_forward: bool) {
        let turn = if is_forward { Beat::forward } else { Beat::back };
        let next = turn(self.slides.beat, &self.playback.borrow());
        match next {
            Move::Do(intent) => self.want(ctx, intent),
            Move::Show(beat) => self.slides.beat = beat,
            Move::Finish(end_us) => {
                // Only a clip that plays into its end gives the answer.
                if !self.playback.borrow().is_playing() {
                    self.want(ctx, Intent::TogglePlay);
                }
                self.playback.borrow_mut().go_to(end_us, true);
                self.slides.beat = Beat::Point;
            }
            Move::NextLesson => {
                let next = next_after(&self.playback.borrow().run().scenario().id, self.look.before_interview);
                match next.filter(|_| !self.slides.is_embedded && self.origin.is_none()) {
                    Some(next) => self.does(ctx, MenuAction::Open(next.id)),
                    None => self.say(ctx, "This is the end of the lesson."),
                }
            }
        }
    }

    pub(super) fn slide(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let on = ctx.link().callback(|msg| msg);
        let chosen = |run: &Run| parts::number(number::chosen(run, self.slides.turns), false, &on);
        let mut spoken_of = self.on_stage.spoken_of.iter();
        let lag_matters = self.look.lab || spoken_of.any(|names| names.contains(Aside::Lag.name()));
        let run = |side: Side| {
            let run = playback.runs().get(side)?;
            let head = match &self.beside {
                Some(beside) => html! { <><h2>{ beside.titles.or_left(side) }</h2>{ chosen(run) }</> },
                None => html! {
                    <>
                        { parts::caption(playback) }
                        if let Some(figure) = playback.figure() {
                            { parts::number(figure, true, &on) }
                        } else if lag_matters {
                            { chosen(run) }
                        }
                    </>
                },
            };
            Some(html! {
                <div class="slide-run">
                    if parts::open_question(playback).is_none() { <div class="slide-head">{ head }</div> }
                    <div class="stage-frame">{ self.scene(ctx, side) }</div>
                </div>
            })
        };
        // `static/tools/slide.js` handles the full screen, and keeps the link up to date.
        let way_out = if self.slides.is_embedded {
            html! { <a class="ghost whole-run" href="?" target="_blank" rel="noopener">{ "Open the whole run" }</a> }
        } else {
            let leave = button("ghost leave", "leave").on(on.reform(|_| Msg::Key(Key::Present)));
            html! { <>{ button("ghost full-screen", "").text("Full screen (F)") }{ leave.text("Leave (P)") }</> }
        };
        html! {
            <main class="slide" data-testid="slide">
                <h1 class="visually-hidden">{ &playback.run().scenario().title }</h1>
                { topics::bar(playback.run(), &on.reform(Msg::Intent)) }
                <div class="slide-runs">{ for Side::ALL.into_iter().filter_map(run) }</div>
                if playback.step().is_none() { { self.task_part() } }
                { parts::card(playback, self.slides.beat, &on) }
                if let Some(later) = playback.later() { <p class="later" role="status">{ later.words() }</p> }
                { parts::foot(playback, way_out, &on) }
            </main>
        }
    }
}
