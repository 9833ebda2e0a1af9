//! The rooms: which one is open, and what it shows of each run.

use super::{App, Msg};
use partitura_run::intent::Intent;
use partitura_run::turns::Due;
use partitura_run::view_id::{Place, Reading, Room};
use partitura_run::{On, RecordName, Side};
use partitura_scene::brokers::Target;
use partitura_scene::{groups, log, queue, retries, system};
use std::rc::Rc;
use yew::{Context, Html};

/// What a room shows of one run. The cluster and the keys have states of their own.
pub(super) enum Scene {
    Groups(Rc<groups::Scene>),
    System(system::Scene),
    Log(log::Scene),
    Retries(retries::Scene),
    Queue(queue::Scene),
}

impl App {
    /// Refreshes what the open room shows of that side.
    pub(super) fn refresh_scene(&mut self, side: Side) {
        let desk = self.desk.borrow();
        let stage = self.stage_of(side);
        // The stage may show the group of a retry topic.
        let own_view = |session: &partitura_run::Session| match stage.view.group.id == session.focus().group().name() {
            true => stage.view.clone(),
            false => Rc::new(session.focus().view()),
        };
        let scene = desk.sessions().get(side).and_then(|session| match self.look.room {
            Room::Score | Room::Keys => None,
            Room::System => {
                let pointed = stage.pointed.parts.clone();
                Some(Scene::System(system::Scene::of(
                    session.focus(),
                    &stage.palette,
                    pointed,
                )))
            }
            Room::Log => {
                let scene = log::Scene::of(session.focus(), &stage.palette, &stage.pointed, self.look.opened_log);
                Some(Scene::Log(if desk.is_asking() {
                    scene.without_answers()
                } else {
                    scene
                }))
            }
            Room::Groups => {
                let (reading, window) = self.look.chart;
                // The lanes of the members are too high for a slide.
                let reading = if self.slides.on { Reading::Partitions } else { reading };
                let pointed = stage.pointed.stage.iter().filter_map(|target| match target {
                    Target::Consumer(number) => Some(*number),
                    _ => None,
                });
                let pointed = pointed.collect();
                let scene = groups::Scene::of(session, &stage.view, reading, window);
                Some(Scene::Groups(Rc::new(groups::Scene { pointed, ..scene })))
            }
            Room::Retries => {
                let (view, record) = (own_view(session), self.look.record.as_ref());
                Some(Scene::Retries(retries::Scene::of(
                    session,
                    &view,
                    &stage.palette,
                    record,
                )))
            }
            Room::Queue => {
                let view = own_view(session);
                Some(Scene::Queue(queue::Scene::of(session, &view, &stage.palette)))
            }
        });
        self.scenes[side as usize] = scene;
    }

    /// What the open room shows of that side.
    pub(super) fn scene(&self, ctx: &Context<Self>, side: Side) -> Html {
        // The panel shows the side that was clicked.
        let on = ctx.link().batch_callback(move |msg| vec![Msg::Look(side), msg]);
        match &self.scenes[side as usize] {
            Some(Scene::Groups(scene)) => crate::views::groups::room(scene, &on),
            Some(Scene::System(scene)) => crate::views::system::room(scene, &on),
            Some(Scene::Log(scene)) => {
                crate::views::log::room(scene, &on.reform(Msg::Intent), &on.reform(Msg::OpenLog))
            }
            Some(Scene::Retries(scene)) => crate::views::retries::room(scene, self.beside.is_none(), &on),
            Some(Scene::Queue(scene)) => {
                // Of two runs, a setting changes the one whose room was clicked.
                let is_pair = self.beside.is_some();
                let on = ctx.link().batch_callback(move |intent| {
                    let is_one = is_pair && matches!(intent, Intent::Set(..));
                    let one = is_one.then_some(Msg::Intent(Intent::On(On::from(side))));
                    let all = [Some(Msg::Look(side)), one, Some(Msg::Intent(intent))];
                    all.into_iter().flatten().collect::<Vec<Msg>>()
                });
                crate::views::queue::room(scene, self.on_stage.pointed.share_groups, &on)
            }
            None => self.stage(ctx, side),
        }
    }

    /// What a link says about the open room.
    pub(super) fn place(&self) -> Place {
        let (room, (key, encoding)) = (self.look.room, self.on_keys.key());
        let key = match room {
            Room::Score | Room::System | Room::Log | Room::Queue | Room::Groups => String::new(),
            Room::Keys => key.to_owned(),
            Room::Retries => self.look.record.as_ref().map(RecordName::to_link).unwrap_or_default(),
        };
        Place {
            room,
            key,
            encoding,
            before_interview: self.look.before_interview,
            is_moment: false,
            origin: self.origin.clone(),
        }
    }

    /// Opens the room of a link.
    pub(super) fn go_to(&mut self, place: Place) {
        self.look.before_interview = place.before_interview;
        self.look.room = place.room;
        match place.room {
            Room::Retries => self.look.record = RecordName::parse(&place.key).ok(),

            _ if !place.key.is_empty() => self.on_keys.ask(place.key, place.encoding),
            _ => {}
        }
    }

    /// Opens the room that the open step points at. Returns to the cluster if an earlier step has led away from it.
    pub(super) fn follow_to_room(&mut self) {
        let wanted = self.on_stage.pointed.room.and_then(|name| Room::named(name).ok());
        match wanted {
            Some(room) => (self.look.room, self.look.led) = (room, true),
            None if std::mem::take(&mut self.look.led) => self.look.room = Room::Score,
            None => {}
        }
        if let Some(record) = self.on_stage.pointed.record.clone() {
            self.look.record = Some(record);
        }
    }

    /// After a link or a file that names no room, the step may open one.
    pub(super) fn let_step_lead(&mut self) {
        self.look.led = false;
        if self.look.room == Room::Score {
            self.follow_to_room();
        }
    }

    /// Shows the files of a copy in the room of the logs, or closes them.
    pub(super) fn open_log(&mut self, ctx: &Context<Self>, copy: Option<log::scene::Opened>) {
        self.look.opened_log = copy;
        self.enter(ctx, Room::Log);
    }

    pub(super) fn enter(&mut self, ctx: &Context<Self>, room: Room) {
        self.look.led = false;
        self.look.room = room;
        self.arranged(ctx);
    }

    /// After a change of what is looked at: draws it, and writes the link.
    pub(super) fn arranged(&mut self, ctx: &Context<Self>) {
        self.touched = true;
        self.refresh(Due::All);
        self.write_soon(ctx);
    }
}
