//! The menus of things on the stage, and of the lessons.

use super::{App, Msg, address, files, own, shelf};
use crate::components::menu::MenuPart;
use crate::msg::MenuOf;
use gloo::timers::callback::Timeout;
use partitura_lesson::BEFORE_AN_INTERVIEW;
use partitura_run::intent::Intent;
use partitura_scene::menu::{Menu, MenuAction, lessons, menu_of, more};
use std::rc::Rc;
use yew::{Context, Html, html};

pub(super) struct OpenMenu {
    of: MenuOf,
    /// In the window.
    at: (f64, f64),
    shown: Rc<Menu>,
}

impl App {
    pub(super) fn open_menu(&mut self, of: MenuOf, at: (f64, f64)) {
        self.menu = self.made(of).map(|menu| OpenMenu {
            of,
            at,
            shown: Rc::new(menu),
        });
    }

    fn made(&self, of: MenuOf) -> Option<Menu> {
        let playback = self.playback.borrow();
        match of {
            MenuOf::Thing(target) => {
                let side = self.look.side;
                let mut menu = menu_of(target, &self.stage_of(side).view, self.looked(&playback).focus())?;
                // A slide has no panel that could show these.
                let needs_panel = |does: &MenuAction| {
                    matches!(
                        does,
                        MenuAction::Events(_) | MenuAction::WhyLeader(_) | MenuAction::Where(_)
                    )
                };
                menu.entries
                    .retain(|entry| !self.slides.on || !needs_panel(&entry.does));
                Some(menu)
            }
            MenuOf::MoreMenu => Some(more::menu(self.look.view_id.is_of_the_run())),
            MenuOf::More(sub) => more(sub, &self.stage_of(self.look.side).view),
            MenuOf::Lessons => {
                let id = playback.run().scenario().id.as_str();
                Some(self.with_files(lessons(Some(id).filter(|_| self.origin.is_none()))))
            }
        }
    }

    /// Keeps an open menu up to date with the run.
    pub(super) fn refresh_menu(&mut self) {
        let Some(OpenMenu {
            of: of @ (MenuOf::Thing(_) | MenuOf::More(_)),
            ..
        }) = self.menu
        else {
            return;
        };
        let made = self.made(of);
        match (&mut self.menu, made) {
            (Some(menu), Some(made)) if *menu.shown != made => menu.shown = Rc::new(made),
            (_, None) => self.menu = None,
            _ => {}
        }
    }

    pub(super) fn lessons_open(&self) -> bool {
        self.menu.as_ref().is_some_and(|menu| menu.of == MenuOf::Lessons)
    }

    pub(super) fn menu_part(&self, ctx: &Context<Self>) -> Html {
        let Some(menu) = &self.menu else {
            return Html::default();
        };
        html! {
            <MenuPart
                menu={menu.shown.clone()}
                at={menu.at}
                on_choose={ctx.link().callback(Msg::Does)}
                on_close={ctx.link().callback(|()| Msg::Menu(None))}
            />
        }
    }

    pub(super) fn does(&mut self, ctx: &Context<Self>, does: MenuAction) {
        let at = self.menu.take().map(|menu| menu.at).unwrap_or_default();
        match does {
            MenuAction::More(sub) => {
                // After the first menu is closed, and the focus is back.
                let link = ctx.link().clone();
                let open = move || link.send_message(Msg::Menu(Some((MenuOf::More(sub), at))));
                Timeout::new(0, open).forget();
            }
            MenuAction::ShowGroup(group) => {
                let selection = self.playback.borrow().run().with_group(group);
                self.want(ctx, Intent::Show(selection));
            }
            MenuAction::MoreEntry(more_entry) => self.more_entry(ctx, more_entry),
            MenuAction::Act(command) => self.want(ctx, Intent::Act(command)),
            MenuAction::Events(target) => self.show_events_of(target),
            MenuAction::WhyLeader(partition) => self.why_leader(partition),
            MenuAction::Open(id) => {
                let on_path = self.look.before_interview && BEFORE_AN_INTERVIEW.contains(&id);
                if !address::go_to(id, on_path) {
                    self.open_address(ctx);
                }
            }
            MenuAction::File => files::ask(&self.file_field),
            MenuAction::Visit(fragment) => {
                let _ = gloo::utils::window().location().set_hash(fragment);
            }
            MenuAction::Reopen(name) => {
                let text = shelf::text(&name).ok_or_else(|| "the browser no longer has it".to_owned());
                self.open_file(ctx, &name, text);
            }
            MenuAction::Editor(function) => own::open_tool(ctx, "editor", function),
            MenuAction::OpenLog(partition, broker) => self.open_log(ctx, Some((partition, broker))),
            MenuAction::Where(key) => self.show_key(ctx, key),
        }
    }
}
