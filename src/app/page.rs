//! Where everything is on the page.

use super::{App, Msg, files, tab};
use crate::components::button::button;
use crate::components::icon::{Icon, sign};
use crate::components::notices::{banner, toast};
use crate::components::tabs::{self, tabs};
use crate::components::topics;
use crate::lesson::caption;
use crate::msg::MenuOf;
use crate::panel::events::why::WhyPanel;
use crate::panel::settings::SettingsPanel;
use crate::panel::{events, read};
use crate::timeline::Timeline;
use crate::views::brokers::Stage;
use partitura_engine::base::Micros;
use partitura_run::Side;
use partitura_run::format::moment;
use partitura_run::intent::Intent;
use partitura_run::playback::Playback;
use partitura_scene::brokers::Counts;
use partitura_scene::panel::about::words;
use std::rc::Rc;
use yew::{Callback, Context, DragEvent, Event, Html, html};

impl App {
    pub(super) fn page(&self, ctx: &Context<Self>) -> Html {
        let problems = banner(self.problems.as_ref(), &ctx.link().callback(|_| Msg::CloseProblems));
        if self.look.at_start {
            return html! { <>{ self.start_page() }{ Self::own_lessons(ctx) }{ self.file_field(ctx) }{ problems }</> };
        }
        let playback = self.playback.borrow();
        let pointed = &self.on_stage.pointed;
        let read = ctx.link().callback(|(name, text)| Msg::File(name, text));
        let on_drop = Callback::from(move |event: DragEvent| {
            event.prevent_default();
            files::read(files::dropped(&event), read.clone());
        });
        let folded = |folded: bool| if folded { "folded" } else { "open" };
        html! {
            <>
                <div
                    class="page"
                    data-mode={if self.look.lab { "lab" } else { "lesson" }}
                    data-speaks-of={self.on_stage.spoken_of.clone().filter(|_| !self.look.lab)}
                    data-view={self.look.view_id.name()}
                    data-walk={folded(self.look.reader_folded)}
                    data-side={if self.shows_panel() { folded(self.look.panel_folded) } else { "none" }}
                    data-points-timeline={pointed.timeline.to_string()}
                    data-points-clock={pointed.clock.to_string()}
                    ondragover={Callback::from(|event: DragEvent| event.prevent_default())}
                    ondrop={on_drop}
                >
                    if self.slides.on {
                        { self.slide(ctx, &playback) }
                    } else {
                        { self.header(ctx, &playback) }
                        // Yew cannot insert a node right in front of this component while it is empty.
                        { self.keys_part(ctx) }
                        if self.look.view_id.is_of_the_run() { { self.of_the_run(ctx, &playback) } } else { { self.task_part() } }
                    }
                </div>
                { self.paper(ctx, &playback) }
                { self.file_field(ctx) }
                { self.menu_part(ctx) }
                { problems }
                { toast(self.toast.as_ref().map(|(text, _)| &**text)) }
            </>
        }
    }

    /// The field behind *Open a file*.
    fn file_field(&self, ctx: &Context<Self>) -> Html {
        let read = ctx.link().callback(|(name, text)| Msg::File(name, text));
        let on_file = Callback::from(move |event: Event| files::read(files::chosen(&event), read.clone()));
        html! {
            <input
                ref={self.file_field.clone()}
                type="file"
                accept=".toml"
                hidden=true
                aria-label="A scenario file"
                data-testid="file"
                onchange={on_file}
            />
        }
    }

    pub(super) fn stage(&self, ctx: &Context<Self>, side: Side) -> Html {
        let (shown, other) = (self.stage_of(side), self.stage_of(side.other()));
        let beside = self.beside.as_ref().map(|_| Counts {
            computes: !self.slides.on,
            ..Counts::of(&other.view)
        });
        let summary = match side {
            Side::Left => "stage-summary",
            Side::Right => "stage-summary-right",
        };
        // The panel shows the side that was clicked.
        let on = ctx.link().batch_callback(move |msg| vec![Msg::Look(side), msg]);
        html! {
            <Stage
                view={shown.view.clone()}
                palette={shown.palette.clone()}
                captions={shown.captions.clone()}
                highlights={shown.pointed.stage.clone()}
                labels={shown.pointed.labels.clone()}
                selected={self.look.about.filter(|_| self.look.side == side)}
                on_select={on.reform(|target| Msg::Select(Some(target)))}
                on_menu={on.reform(|(target, x, y)| Msg::Menu(Some((MenuOf::Thing(target), (x, y)))))}
                flights={self.refs.flights[side as usize].clone()}
                {beside}
                {summary}
            />
        }
    }

    /// The open view with everything around it.
    fn of_the_run(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        html! {
            <>
                { self.reader(ctx, playback) }
                <main class="place-stage">
                    { topics::bar(playback.run(), &ctx.link().callback(Msg::Intent)) }
                    if let Some(beside) = &self.beside {
                        { self.both_stages(ctx, beside) }
                    } else {
                        { caption::view(playback, &ctx.link().callback(Msg::Intent)) }
                        <div class="stage-frame">{ self.scene(ctx, Side::Left) }</div>
                    }
                    { seeking(ctx, playback) }
                </main>
                if self.shows_panel() { { self.panel(ctx, playback) } }
                { self.timeline(ctx, playback) }
            </>
        }
    }

    fn reader(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        if !self.look.reader_folded {
            return html! { <aside class="panel left" aria-label="The lesson">{ self.own_text() }{ self.text(ctx, playback) }</aside> };
        }
        let unfold = button("ghost", "fold-reader").title("Open the text").folded();
        let unfold = unfold.on(ctx.link().callback(|_| Msg::FoldReader(false)));
        html! {
            <aside class="panel left rail" aria-label="Lesson, closed">
                if self.has_text() {
                    { unfold.html(html! { <>{ sign(Icon::FoldRight) }<span>{ "Lesson" }</span></> }) }
                }
            </aside>
        }
    }

    fn panel(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let link = ctx.link();
        if self.look.panel_folded {
            let unfold = button("ghost", "fold-panel").title("Open the panel").folded();
            let unfold = unfold.on(link.callback(|_| Msg::FoldPanel(false)));
            return html! {
                <aside class="panel right rail" aria-label="Panel, closed">
                    { unfold.html(html! { <>{ sign(Icon::FoldLeft) }<span>{ "Settings" }</span></> }) }
                </aside>
            };
        }
        let props = tabs::Props {
            titles: &["Settings", "Read", "Events", "Result"],
            open: self.look.tab,
            on_open: link.callback(Msg::Tab),
            on_fold: link.callback(|_| Msg::FoldPanel(true)),
        };
        html! {
            <aside class="panel right" aria-label="Settings, events and result">
                { tabs(&props, html! { <>{ self.choice_of_side(ctx, playback) }{ self.open_tab(ctx, playback) }</> }) }
            </aside>
        }
    }

    fn open_tab(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let (link, shown) = (ctx.link(), &self.on_panel);
        match self.look.tab {
            tab::CHANGE => html! {
                <SettingsPanel
                    view_id={self.look.view_id}
                    values={shown.values.clone()}
                    problems={Rc::new(playback.problems().clone())}
                    pointed={self.on_stage.pointed.settings.clone()}
                    sought={self.look.sought}
                    differences={self.beside.as_ref().map(|beside| beside.differences.clone())}
                    on_intent={link.callback(Msg::Intent)}
                />
            },
            tab::PAGE => read::view(&read::Props {
                rows: shown.rows.clone(),
                drains: shown.drains.clone(),
                processed: shown.processed,
                late: shown.late,
                subjects: shown.subjects.clone(),
                about: self.look.read_about,
                on_about: link.callback(Msg::ReadAbout),
                on_where: link.callback(Msg::Where),
            }),
            tab::LEDGER => crate::panel::result::view(&crate::panel::result::Props {
                now_us: self.on_timeline.now_us,
                figures: shown.figures,
                kept: self.kept.clone(),
                trials: shown.trials.clone(),
                open: self.look.column,
                rows: shown.records.clone(),
                merged: shown.merged.clone(),
                on_open: link.callback(Msg::Column),
                on_why: link.callback(Msg::WhyOf),
                on_try: link.callback(Msg::Try),
                on_beside: link.callback(|trial| Msg::Compare(Some(trial))),
                on_close: link.callback(|()| Msg::CloseTrial),
            }),
            _ if let Some(asked) = &shown.asked => html! {
                <WhyPanel
                    asked={asked.clone()}
                    on_close={link.callback(|()| Msg::CloseWhy)}
                    on_go={link.callback(|at| Msg::Intent(Intent::GoTo(at)))}
                    on_setting={link.callback(Msg::Setting)}
                />
            },
            _ => events::view(&events::Props {
                rows: shown.events.clone(),
                listed: self.look.listed,
                about: self
                    .look
                    .about
                    .map(|target| words(target, &self.stage_of(self.look.side).view.broker_ids)),
                on_all: link.callback(|()| Msg::Select(None)),
                on_listed: link.callback(Msg::Listed),
                on_why: link.callback(Msg::WhyOf),
            }),
        }
    }

    fn timeline(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let steps = playback.run().scenario().steps.iter().enumerate();
        let steps =
            steps.map(|(index, step)| (step.at_us, Some(step.title.clone()).filter(|_| playback.is_told(index))));
        html! {
            <Timeline
                shown={self.on_timeline.clone()}
                steps={steps.collect::<Rc<[(Micros, Option<String>)]>>()}
                plain={!self.look.lab}
                playing={playback.is_playing()}
                on_intent={ctx.link().callback(Msg::Intent)}
                step={playback.step_number()}
                theme={self.look.theme.name()}
                playhead={self.refs.playhead.clone()}
                on_why={ctx.link().callback(Msg::Why)}
            />
        }
    }
}

/// While the run runs ahead: its progress, and a button to stop it.
fn seeking(ctx: &Context<App>, playback: &Playback) -> Html {
    /// A shorter way takes only a few frames.
    const SHORT_US: Micros = 500_000;
    let Some(seek) = playback
        .seek()
        .filter(|seek| seek.to.saturating_sub(seek.from) > SHORT_US)
    else {
        return Html::default();
    };
    let (done, whole) = (playback.run().now().saturating_sub(seek.from), seek.to - seek.from);
    let stop = ctx.link().callback(|_| Msg::Intent(Intent::StopSeeking));
    html! {
        <div class="seeking" role="status">
            if let Some(sought) = playback.sought() {
                <span>{ format!("Looking for {sought}") }</span>
            } else {
                <span>{ "Going to " }<span class="mono">{ moment(seek.to) }</span></span>
            }
            <progress max={whole.to_string()} value={done.to_string()} aria-label="Progress"></progress>
            { button("quiet", "").on(stop).text("Stop here") }
        </div>
    }
}
