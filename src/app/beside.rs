//! Two runs side by side on the page.

use super::shown::OnStage;
use super::{App, Msg, address, is_narrower, tab};
use crate::compare::table::TablePart;
use crate::components::button::{button, choice};
use crate::msg::Pane;
use partitura_run::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::view_id::ViewId;
use partitura_run::{On, Run, Side, Sides};
use partitura_scene::compare::differs::{Difference, differences, titles};
use partitura_scene::compare::table::Comparison;
use partitura_scene::panel::result::Trial;
use std::rc::Rc;
use yew::{Context, Html, html};

const PANES: [(Pane, &str); 3] = [(Pane::Left, "left"), (Pane::Right, "right"), (Pane::Table, "table")];

/// What is shown while two runs are compared, besides the left one.
#[derive(Default)]
pub(crate) struct Beside {
    pub(super) on_stage: OnStage,
    pub(super) differences: Rc<[Difference]>,
    pub(super) titles: Sides<String>,
    digests: Sides<u64>,
    table: Option<Rc<Comparison>>,
}

/// In a narrower window, two stages need the space of the reader or of the panel.
const WIDE: f64 = 1700.0;

impl App {
    /// The run that the panel shows.
    pub(super) fn looked<'a>(&self, playback: &'a Playback) -> &'a Run {
        playback.runs().or_left(self.look.side)
    }

    pub(super) fn stage_of(&self, side: Side) -> &OnStage {
        match (&self.beside, side) {
            (Some(beside), Side::Right) => &beside.on_stage,
            _ => &self.on_stage,
        }
    }

    /// Puts another run beside this one, or removes it.
    pub(super) fn compare(&mut self, ctx: &Context<Self>, trial: Option<Trial>) {
        let comparing = self.playback.borrow().is_comparing();
        let plan = match trial {
            None if comparing => return self.want(ctx, Intent::Keep(Side::Left)),
            None => Ok(None),
            Some(trial) => trial.plan(self.playback.borrow().run().plan()).map(Some),
        };
        match plan {
            Err(problem) => self.say(ctx, problem),
            Ok(plan) => {
                if !comparing {
                    // The browser's Back button then leads to the single run.
                    let _ = address::write(&self.playback.borrow(), self.place());
                    address::keep();
                }
                self.kept = None;
                // The view of the keys shows one run only.
                if !self.look.view_id.is_of_the_run() {
                    self.look.view_id = ViewId::Brokers;
                }
                let is_tried = plan.is_some();
                self.want(ctx, Intent::Compare(plan.map(Box::new)));
                // A narrow window shows the new run.
                if is_tried && self.beside.is_some() {
                    self.look.pane = Pane::Right;
                }
                (self.look.tab, self.look.panel_folded) = (tab::CHANGE, false);
                self.look.reader_folded |= is_narrower(WIDE);
                self.refresh_panel();
            }
        }
    }

    /// Makes space for two runs that a link has opened. The text stays open.
    pub(super) fn make_space(&mut self) {
        if self.playback.borrow().is_comparing() && is_narrower(WIDE) {
            let has_text = self.has_text();
            self.look.panel_folded |= has_text;
            self.look.reader_folded |= !has_text;
        }
    }

    pub(super) fn refresh_beside(&mut self) {
        let playback = self.playback.borrow();
        let Sides { left, right } = playback.runs();
        let Some(right) = right else {
            self.beside = None;
            (self.look.side, self.look.pane) = (Side::Left, Pane::Left);
            return;
        };
        let before = self.beside.take().unwrap_or_default();
        let differences = differences(left, right);
        let digest = |run: &Run| run.world().trace().digest();
        self.beside = Some(Beside {
            on_stage: OnStage::of(&playback, Side::Right, &before.on_stage),
            titles: titles(left, right, &differences),
            digests: Sides {
                left: digest(left),
                right: Some(digest(right)),
            },
            differences: if *before.differences == differences {
                before.differences
            } else {
                differences.into()
            },
            table: before.table.or_else(|| Some(Rc::new(Comparison::of(left, right)))),
        });
    }

    pub(super) fn refresh_table(&mut self) {
        let playback = self.playback.borrow();
        if let (Some(beside), Some(right)) = (&mut self.beside, &playback.runs().right) {
            let table = Comparison::of(playback.run(), right);
            if beside.table.as_deref() != Some(&table) {
                beside.table = Some(Rc::new(table));
            }
        }
    }

    pub(super) fn both_stages(&self, ctx: &Context<Self>, beside: &Beside) -> Html {
        let pane = self.look.pane;
        let name = |pane| PANES.iter().find(|(one, _)| *one == pane).map(|(_, name)| *name);
        let panes = PANES.map(|(one, name)| (name, one == pane, ctx.link().callback(move |_| Msg::Pane(one))));
        html! {
            <div class="pair" data-pane={name(pane)} data-testid="pair">
                <div class="panes">{ choice("View", "pane", &panes) }</div>
                { for Side::ALL.into_iter().map(|side| self.side(ctx, beside, side)) }
                <details class="fold-figures" open=true><summary data-testid="fold-figures">{ "Figures" }</summary></details>
                if let Some(table) = &beside.table { <TablePart table={table.clone()} /> }
            </div>
        }
    }

    fn side(&self, ctx: &Context<Self>, beside: &Beside, side: Side) -> Html {
        let title = beside.titles.or_left(side);
        let keep = format!("Stop comparing, and keep the {} run", side.word());
        html! {
            <section
                key={side.word()}
                class="side"
                data-side={side.word()}
                data-testid={format!("side-{}", side.word())}
                data-digest={format!("{:016x}", beside.digests.or_left(side))}
                aria-label={format!("{}: {title}", side.name())}
            >
                <header class="side-title">
                    <span class="eyebrow">{ side.name() }</span>
                    <h2 class="mono" title={title.clone()} data-testid={format!("title-{}", side.word())}>{ title.clone() }</h2>
                    { button("ghost", format!("keep-{}", side.word()))
                        .title(keep.clone())
                        .label(keep)
                        .on(ctx.link().callback(move |_| Msg::Intent(Intent::Keep(side))))
                        .text("Keep") }
                </header>
                <div class="stage-frame">{ self.scene(ctx, side) }</div>
            </section>
        }
    }

    /// Buttons for the run that settings change, or that the panel shows.
    pub(super) fn choice_of_side(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        if !playback.is_comparing() {
            return Html::default();
        }
        let link = ctx.link();
        if self.look.tab == tab::CHANGE {
            let on = |name, on| {
                let choose = link.callback(move |_| Msg::Intent(Intent::On(on)));
                (name, playback.on() == on, choose)
            };
            let all = [on("left", On::Left), on("both", On::Both), on("right", On::Right)];
            return html! { <div class="of-side"><span>{ "Change" }</span>{ choice("Run to change", "on", &all) }</div> };
        }
        let look = |side: Side| {
            let choose = link.callback(move |_| Msg::Look(side));
            (side.word(), self.look.side == side, choose)
        };
        html! { <div class="of-side"><span>{ "Look at" }</span>{ choice("Run to look at", "look", &Side::ALL.map(look)) }</div> }
    }
}
