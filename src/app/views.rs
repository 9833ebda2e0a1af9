//! The views: which one is open, and what it shows of each run.

use super::{App, Msg};
use partitura_run::intent::Intent;
use partitura_run::turns::DuePart;
use partitura_run::view_id::{ChartLanes, PagePlace, ViewId};
use partitura_run::{On, RecordName, Side};
use partitura_scene::brokers::Target;
use partitura_scene::{groups, log, queue, retries, system};
use std::rc::Rc;
use yew::{Context, Html};

/// What a view shows of one run. The cluster and the keys have states of their own.
pub(super) enum Scene {
    Groups(Rc<groups::GroupsScene>),
    System(system::SystemScene),
    Log(log::LogScene),
    Retries(retries::RetriesScene),
    Queue(queue::QueueScene),
}

impl App {
    /// Refreshes what the open view shows of that side.
    pub(super) fn refresh_scene(&mut self, side: Side) {
        let playback = self.playback.borrow();
        let stage = self.stage_of(side);
        // The stage may show the group of a retry topic.
        let own_view = |run: &partitura_run::Run| match stage.view.group.id == run.focus().group().name() {
            true => stage.view.clone(),
            false => Rc::new(run.focus().view()),
        };
        let scene = playback.runs().get(side).and_then(|run| match self.look.view_id {
            ViewId::Brokers | ViewId::Keys => None,
            ViewId::System => {
                let pointed = stage.pointed.parts.clone();
                Some(Scene::System(system::SystemScene::of(
                    run.focus(),
                    &stage.palette,
                    pointed,
                )))
            }
            ViewId::Log => {
                let scene = log::LogScene::of(run.focus(), &stage.palette, &stage.pointed, self.look.opened_log);
                Some(Scene::Log(if playback.is_asking() {
                    scene.without_answers()
                } else {
                    scene
                }))
            }
            ViewId::Groups => {
                let (reading, window) = self.look.chart;
                // The lanes of the members are too high for a slide.
                let reading = if self.slides.on {
                    ChartLanes::Partitions
                } else {
                    reading
                };
                let pointed = stage.pointed.stage.iter().filter_map(|target| match target {
                    Target::Consumer(number) => Some(*number),
                    _ => None,
                });
                let pointed = pointed.collect();
                let scene = groups::GroupsScene::of(run, &stage.view, reading, window);
                Some(Scene::Groups(Rc::new(groups::GroupsScene { pointed, ..scene })))
            }
            ViewId::Retries => {
                let (view, record) = (own_view(run), self.look.record.as_ref());
                Some(Scene::Retries(retries::RetriesScene::of(
                    run,
                    &view,
                    &stage.palette,
                    record,
                )))
            }
            ViewId::Queue => {
                let view = own_view(run);
                Some(Scene::Queue(queue::QueueScene::of(run, &view, &stage.palette)))
            }
        });
        self.scenes[side as usize] = scene;
    }

    /// What the open view shows of that side.
    pub(super) fn scene(&self, ctx: &Context<Self>, side: Side) -> Html {
        // The panel shows the side that was clicked.
        let on = ctx.link().batch_callback(move |msg| vec![Msg::Look(side), msg]);
        match &self.scenes[side as usize] {
            Some(Scene::Groups(scene)) => crate::views::groups::picture(scene, &on),
            Some(Scene::System(scene)) => crate::views::system::picture(scene, &on),
            Some(Scene::Log(scene)) => {
                crate::views::log::picture(scene, &on.reform(Msg::Intent), &on.reform(Msg::OpenLog))
            }
            Some(Scene::Retries(scene)) => crate::views::retries::picture(scene, self.beside.is_none(), &on),
            Some(Scene::Queue(scene)) => {
                // Of two runs, a setting changes the one whose view was clicked.
                let is_pair = self.beside.is_some();
                let on = ctx.link().batch_callback(move |intent| {
                    let is_one = is_pair && matches!(intent, Intent::Set(..));
                    let one = is_one.then_some(Msg::Intent(Intent::On(On::from(side))));
                    let all = [Some(Msg::Look(side)), one, Some(Msg::Intent(intent))];
                    all.into_iter().flatten().collect::<Vec<Msg>>()
                });
                crate::views::queue::picture(scene, self.on_stage.pointed.share_groups, &on)
            }
            None => self.stage(ctx, side),
        }
    }

    /// What a link says about the open view.
    pub(super) fn place(&self) -> PagePlace {
        let (view_id, (key, encoding)) = (self.look.view_id, self.on_keys.key());
        let key = match view_id {
            ViewId::Brokers | ViewId::System | ViewId::Log | ViewId::Queue | ViewId::Groups => String::new(),
            ViewId::Keys => key.to_owned(),
            ViewId::Retries => self.look.record.as_ref().map(RecordName::to_link).unwrap_or_default(),
        };
        PagePlace {
            view_id,
            key,
            encoding,
            before_interview: self.look.before_interview,
            is_moment: false,
            origin: self.origin.clone(),
        }
    }

    /// Opens the view of a link.
    pub(super) fn go_to(&mut self, place: PagePlace) {
        self.look.before_interview = place.before_interview;
        self.look.view_id = place.view_id;
        match place.view_id {
            ViewId::Retries => self.look.record = RecordName::parse(&place.key).ok(),

            _ if !place.key.is_empty() => self.on_keys.ask(place.key, place.encoding),
            _ => {}
        }
    }

    /// Opens the view that the open step points at. Returns to the cluster if an earlier step has led away from it.
    pub(super) fn follow_to_view(&mut self) {
        let wanted = self.on_stage.pointed.view_id.and_then(|name| ViewId::named(name).ok());
        match wanted {
            Some(view_id) => (self.look.view_id, self.look.led) = (view_id, true),
            None if std::mem::take(&mut self.look.led) => self.look.view_id = ViewId::Brokers,
            None => {}
        }
        if let Some(record) = self.on_stage.pointed.record.clone() {
            self.look.record = Some(record);
        }
    }

    /// After a link or a file that names no view, the step may open one.
    pub(super) fn let_step_lead(&mut self) {
        self.look.led = false;
        if self.look.view_id == ViewId::Brokers {
            self.follow_to_view();
        }
    }

    /// Shows the files of a copy in the view of the logs, or closes them.
    pub(super) fn open_log(&mut self, ctx: &Context<Self>, copy: Option<log::scene::OpenedCopy>) {
        self.look.opened_log = copy;
        self.enter(ctx, ViewId::Log);
    }

    pub(super) fn enter(&mut self, ctx: &Context<Self>, view_id: ViewId) {
        self.look.led = false;
        self.look.view_id = view_id;
        self.arranged(ctx);
    }

    /// After a change of what is looked at: draws it, and writes the link.
    pub(super) fn arranged(&mut self, ctx: &Context<Self>) {
        self.touched = true;
        self.refresh(DuePart::All);
        self.write_soon(ctx);
    }
}
