//! Lessons of one's own on the page: opened files, the task of a link, and the place of the editor.

use super::author::Author;
use super::{App, Msg, address, files, shelf};
use crate::browser::call_tool;
use crate::components::button::button;
use crate::components::icon::Icon;
use crate::components::notices::Problems;
use crate::msg::Own;
use partitura_run::link::{Origin, Task};
use partitura_run::playback::Playback;
use partitura_run::turns::DuePart;
use partitura_scene::menu::{Entry, Menu, MenuAction, entry};
use std::rc::Rc;
use web_sys::{Node, Storage};
use yew::platform::spawn_local;
use yew::{Context, Html, create_portal, html};

/// Set for this tab while the editor is open, so that it is back after a reload.
const EDITING: &str = "partitura.editing";

fn of_tab() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

/// Calls a function of a tool, with the page as an [`Author`].
pub(super) fn open_tool(ctx: &Context<App>, name: &'static str, function: &'static str) {
    let app = ctx.link().clone();
    spawn_local(async move {
        if let Err(problem) = call_tool(&format!("tools/{name}"), function, &[Author::of(app.clone()).into()]).await {
            app.send_message(Msg::Own(Own::Failed(problem)));
        }
    });
}

pub(super) fn resume_editor(ctx: &Context<App>) {
    if of_tab().and_then(|tab| tab.get_item(EDITING).ok()?).is_some() {
        open_tool(ctx, "editor", "resume");
    }
}

impl App {
    pub(super) fn own(&mut self, ctx: &Context<Self>, own: Own) {
        match own {
            Own::Remove(name) => _ = shelf::remove(&name),
            Own::Play(playback, origin) => {
                let editor = self.editor.take();
                self.show_own(ctx, *playback, origin);
                self.dock(editor);
            }
            Own::Dock(editor) => {
                if self.editor.is_none() {
                    // The browser's Back button leads to what was open before.
                    address::keep();
                }
                self.look.at_start = false;
                self.show_place();
                if self.slides.on {
                    // A slide has no place for the editor.
                    self.present(ctx);
                }
                self.dock(editor);
            }
            Own::Failed(problem) => {
                self.problems = Some(Problems {
                    title: "This did not open.".to_owned(),
                    outcome: "The run that was open stays.".to_owned(),
                    lines: vec![problem],
                });
            }
        }
    }

    /// Opens the run of a file, or shows what is wrong with the file.
    pub(super) fn open_file(&mut self, ctx: &Context<Self>, name: &str, text: Result<String, String>) {
        match files::open(name, text) {
            Ok((run, origin)) => {
                if origin.file.as_ref().and_then(|text| shelf::keep(name, text)).is_none() {
                    self.say(ctx, "The browser cannot keep this file, so it is not in the list.");
                }
                address::clear();
                self.show_own(ctx, Playback::new(run), origin);
            }
            Err(problems) => self.problems = Some(problems),
        }
    }

    fn show_own(&mut self, ctx: &Context<Self>, playback: Playback, origin: Rc<Origin>) {
        self.put(playback, Some(origin));
        (self.look.at_start, self.look.before_interview) = (false, false);
        self.look.view_id = Default::default();
        self.let_step_lead();
        self.choose_mode(false);
        self.show_place();
        self.problems = None;
        self.refresh(DuePart::All);
        self.touched = true;
        let _ = address::write(&self.playback.borrow(), self.place());
        self.write_soon(ctx);
    }

    /// Shows the editor beside the run, or closes it.
    pub(super) fn dock(&mut self, editor: Option<Node>) {
        let _ = of_tab().map(|tab| match editor {
            Some(_) => tab.set_item(EDITING, ""),
            None => tab.remove_item(EDITING),
        });
        self.editor = editor;
        self.look.reader_folded = !self.has_text();
    }

    pub(super) fn task(&self) -> Option<&Task> {
        self.origin.as_ref()?.task.as_ref()
    }

    /// Whether there is anything to read beside the run.
    pub(super) fn has_text(&self) -> bool {
        self.playback.borrow().step().is_some() || self.task().is_some() || self.editor.is_some()
    }

    /// The editor or the task, above the text of the lesson.
    pub(super) fn own_text(&self) -> Html {
        self.editor.clone().map_or_else(|| self.task_part(), Html::VRef)
    }

    pub(super) fn task_part(&self) -> Html {
        let Some(task) = self.task() else {
            return Html::default();
        };
        html! {
            <section class="task" aria-label="Your task" tabindex="0" data-testid="task">
                <p class="eyebrow">{ "Your task" }</p>
                <h2>{ self.playback.borrow().run().scenario().title.clone() }</h2>
                <p>{ task.text.clone() }</p>
            </section>
        }
    }

    /// Adds the opened files to the menu of the lessons. They come first, because the menu is long.
    pub(super) fn with_files(&self, mut menu: Menu) -> Menu {
        let open = self.origin.as_ref().and_then(|origin| origin.file.as_deref());
        for (place, name) in shelf::names().into_iter().enumerate() {
            let file = Entry {
                heading: (place == 0).then_some("Your files"),
                current: open.is_some() && shelf::text(&name).as_deref() == open,
                ..entry(name.clone(), "", MenuAction::Reopen(name))
            };
            menu.entries.insert(place, file);
        }
        menu
    }

    /// The way to the editor and the opened files, in their place on the start page.
    pub(super) fn own_lessons(ctx: &Context<Self>) -> Html {
        let Some(place) = gloo::utils::document().get_element_by_id("own-lessons") else {
            return Html::default();
        };
        let does = |does: MenuAction| ctx.link().callback(move |_| Msg::Does(does.clone()));
        let file = |name: String| {
            let open = button("", "")
                .on(does(MenuAction::Reopen(name.clone())))
                .text(name.clone());
            let label = format!("Remove {name} from this list");
            let remove = button("", "").title(label.clone()).label(label);
            let remove = remove.on(ctx.link().callback(move |_| Msg::Own(Own::Remove(name.clone()))));
            html! { <li class="own-file">{ open }{ remove.icon(Icon::Close) }</li> }
        };
        let write = button("", "write")
            .on(does(MenuAction::Editor("open")))
            .text("Write a lesson");
        create_portal(
            html! { <><li>{ write }</li>{ for shelf::names().into_iter().map(file) }</> },
            place,
        )
    }
}
