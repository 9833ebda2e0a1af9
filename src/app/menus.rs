//! The context menus of the picture, the menu of lessons, and the *More* menu.

use super::more;
use crate::components::menu::MenuPopup;
use crate::context::{MenuKind, Pace, RunContext, files, use_run};
use crate::lesson::editor;
use crate::panel::events;
use crate::store;
use gloo::timers::callback::Timeout;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_scene::compare;
use partitura_scene::menu::{self, Entry, Menu, MenuAction, entry};
use partitura_scene::panel::result::{self, Trial};
use partitura_store::RecentFiles;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the open menu. A context menu of the picture updates while the run plays.
#[partitura_component::component]
pub(super) fn Menus() -> Html {
    let open = use_run(Pace::Still).read().layout.menu;
    let is_of_picture = matches!(open, Some((MenuKind::Thing(_) | MenuKind::Submenu(_), _)));
    let context = use_run(if is_of_picture {
        Pace::Picture(Side::Left)
    } else {
        Pace::Still
    });
    let menu = open.and_then(|(kind, at)| Some((entries(&context, kind)?, at)));
    let on_close = context.on_change(|page, ()| page.layout.menu = None);
    // The target of the menu may no longer exist.
    use_effect_with(open.is_some() && menu.is_none(), {
        let on_close = on_close.clone();
        move |is_gone| {
            if *is_gone {
                on_close.emit(());
            }
        }
    });
    html! {
        if let Some((menu, at)) = menu {
            <MenuPopup menu={Rc::new(menu)} {at} on_choose={context.callback(choose)} {on_close} />
        }
    }
}

/// Builds the menu of that kind. `None` if its target is gone, or none of its entries can be used.
fn entries(context: &RunContext, kind: MenuKind) -> Option<Menu> {
    let page = context.read();
    let shown = context.shown(page.layout.side);
    let focus = page.panel_run().focus();
    // A slide can show neither the panel with the events, nor *Keys*, the only view that is not of the run.
    let needs_panel = |entry: &Entry| match &entry.does {
        MenuAction::OpenView(destination) => !destination.view().is_of_the_run(),
        does => matches!(does, MenuAction::Events(_) | MenuAction::WhyLeader(_)),
    };
    let usable = |mut menu: Menu| {
        menu.entries
            .retain(|entry| !page.layout.is_presenting || !needs_panel(entry));
        if menu.entries.is_empty() { None } else { Some(menu) }
    };
    match kind {
        // This is the menu of an element of the picture. `shortened` moves its rare entries behind *More…*.
        MenuKind::Thing(target) => Some(usable(menu::menu_of(target, &shown.view, focus)?)?.shortened(target)),
        MenuKind::Submenu(submenu) => usable(menu::more(submenu, &shown.view, focus)?),
        MenuKind::Compare => Some(compare::menu::menu(&trials(context))),
        MenuKind::More => Some(menu::more::menu(page.layout.view)),
        MenuKind::Lessons => {
            let id = page.playback.run().scenario().id.as_str();
            // The origin is the file or the task that the run starts from.
            let is_built_in = page.origin.is_none();
            let mut menu = menu::lessons(is_built_in.then_some(id));
            // The editor writes steps, and a challenge has none.
            menu.entries
                .retain(|entry| entry.does != MenuAction::EditCopy || !page.is_challenge());
            // The person's files come first, because the menu is long.
            let open_file = page.origin.as_ref().and_then(|origin| origin.file.as_deref());
            menu.entries.splice(0..0, file_entries(open_file));
            let note = "In lessons, practice, glossary and handbook. Key: /";
            menu.entries.insert(0, entry("Search…", note, MenuAction::Search));
            Some(menu)
        }
    }
}

fn trials(context: &RunContext) -> Vec<Trial> {
    let page = context.read();
    result::trials(page.playback.run().plan(), page.playback.run(), None)
}

fn file_entries(open_file: Option<&str>) -> Vec<Entry> {
    let files: RecentFiles = store::read();
    let file_entry = |(index, (name, text)): (usize, (&str, &str))| Entry {
        heading: (index == 0).then_some("Your files"),
        current: Some(text) == open_file,
        ..entry(name.to_owned(), "", MenuAction::Reopen(name.to_owned()))
    };
    files.all().into_iter().enumerate().map(file_entry).collect()
}

/// Closes the open menu, and carries out the entry that was chosen in it.
fn choose(context: &RunContext, action: MenuAction) {
    let (_, at) = context.change(|page| page.layout.menu.take()).unzip();
    match action {
        MenuAction::More(submenu) => {
            // Open the submenu only after the first menu has closed and the focus has returned.
            let open = context.on_change(move |page, at| page.layout.menu = Some((MenuKind::Submenu(submenu), at)));
            Timeout::new(0, move || open.emit(at.unwrap_or_default())).forget();
        }
        MenuAction::ShowGroup(group) => {
            context.change(|page| page.execute(Intent::Show(page.playback.run().with_group(group))));
        }
        MenuAction::MoreEntry(entry) => more::choose(context, entry),
        MenuAction::Act(command) => context.execute(Intent::Act(command)),
        MenuAction::Set(setting, value) => context.execute(Intent::Set(setting, value.to_owned())),
        MenuAction::CrashAtWorstMoment(broker) => context.execute(Intent::CrashAtWorstMoment(broker)),
        MenuAction::Events(target) => events::show_events_of(context, target),
        MenuAction::WhyLeader(partition) => {
            let election = context.read().panel_run().projections().election(partition).copied();
            if let Some(event) = election {
                events::show_causes(context, &event);
            }
        }
        MenuAction::Open(id) => context.open_lesson(id),
        // A trial is a suggested change to compare with. Without a title, the run is compared with a copy of itself.
        MenuAction::Compare(title) => match trials(context)
            .iter()
            .find(|trial| Some(&trial.title) == title.as_ref())
        {
            Some(trial) => context.compare(trial),
            None => context.toggle_comparison(),
        },
        MenuAction::Search => crate::search::open(context),
        MenuAction::File => files::ask(),
        MenuAction::Visit(fragment) => _ = gloo::utils::window().location().set_hash(fragment),
        MenuAction::Reopen(name) => context.reopen_file(&name),
        MenuAction::WriteLesson => editor::open(context),
        MenuAction::EditCopy => editor::open_copy(context),
        MenuAction::OpenView(destination) => context.open_view(destination),
    }
}
