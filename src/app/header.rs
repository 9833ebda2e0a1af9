//! The header of the page. A lesson and the stage have few buttons, one of which shows the others.

use crate::browser::under;
use crate::components::button::{Button, button};
use crate::components::header::header;
use crate::components::icon::{Icon, icon_svg};
use crate::components::theme::ThemeButton;
use crate::components::transport::{self, ClockNodes};
use crate::context::{MenuKind, Pace, PageState, PanelTab, RunContext, address, use_run};
use crate::dialogs::{legend, share};
use crate::lesson::editor;
use crate::stage::StageTabs;
use partitura_lesson::ViewId;
use yew::prelude::*;

/// Renders the header of a run: the menu of lessons, the views, the playback controls and the buttons. A lesson, the
/// stage and a mock interview each show only some of them.
#[partitura_component::component]
pub(super) fn Header() -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let is_lesson = page.playback.is_lesson();
    let is_stage = page.playback.mode().is_stage();
    let scenario = page.playback.run().scenario();
    let name = match &scenario.question {
        Some(question) if is_lesson => question,
        _ => &scenario.title,
    };
    let (title, label) = if is_lesson {
        ("Other questions", format!("Question: {name}. Choose another one"))
    } else {
        ("Other questions, and files", format!("{name}. Choose another question"))
    };
    let lessons = button("ghost lessons", "lessons")
        .title(title)
        .label(label)
        .menu(Some(matches!(page.layout.menu, Some((MenuKind::Lessons, _)))))
        .on(open_menu(&context, MenuKind::Lessons))
        .html(html! { <><i>{ icon_svg(Icon::Menu) }</i><span><b>{ name }</b>{ icon_svg(Icon::Chevron) }</span></> });
    let content = html! {
        <>
            { lessons }
            if !is_stage && (!is_lesson || page.layout.has_lesson_tools) { { views(&context, &page) } }
            if is_stage {
                { stage_controls(&context, &page) }
            } else if page.is_interview() {
                { transport::play(page.playback.is_playing(), &context.on_intent()) }
            } else if !is_lesson {
                { controls(&context, &page) }
            }
            <div class="actions">
                if is_stage { { stage_actions(&context) } } else { { actions(&context, &page) } }
            </div>
        </>
    };
    let class = if is_lesson || is_stage { "lesson-top" } else { "" };
    // The link to the start page is the heading of the page.
    let is_brand_heading = true;
    header(class, is_brand_heading, content)
}

fn open_menu(context: &RunContext, kind: MenuKind) -> Callback<MouseEvent> {
    context.on_change(move |page, event| page.layout.menu = Some((kind, under(&event))))
}

fn with_icon(icon: Icon, text: &'static str) -> Html {
    html! { <>{ icon_svg(icon) }<span>{ text }</span></> }
}

fn views(context: &RunContext, page: &PageState) -> Html {
    let view = |view: ViewId| {
        button("choice", format!("view-{}", view.name()))
            .pressed(page.layout.view.main_view() == view)
            .on(context.callback(move |context, _| context.open_view(view)))
            .text(view.title())
    };
    html! { <div class="views choices" role="group" aria-label="Views">{ for ViewId::MAIN.map(view) }</div> }
}

fn to_lesson(context: &RunContext) -> Html {
    button("ghost to-lesson", "lesson")
        .label("Back to the lesson")
        .on(context.on_change(|page, _| page.back_to_lesson()))
        .html(html! { <><span>{ "Back to the lesson" }</span><span class="short">{ "Lesson" }</span></> })
}

fn stage_controls(context: &RunContext, page: &PageState) -> Html {
    html! { <><StageTabs />if page.playback.step().is_some() { { to_lesson(context) } }</> }
}

fn stage_actions(context: &RunContext) -> Html {
    let share = button("ghost share", "share")
        .label("Share")
        .title("A link to this tab, at this moment")
        .on(context.callback(|context, _| hand_out(context)));
    let present = button("ghost present", "present")
        .title("Large type for a projector (P)")
        .on(context.callback(|context, _| crate::slides::toggle(context)));
    let workbench = workbench(context, "ghost workbench").pressed(false).label("Workbench");
    html! {
        <>
            { share.html(with_icon(Icon::Link, "Share")) }
            { present.text("Present") }
            { workbench.html(with_icon(Icon::Tools, "Workbench")) }
        </>
    }
}

fn workbench(context: &RunContext, class: &'static str) -> Button {
    button(class, "workbench")
        .title("Workbench: the views, the settings, the timeline and the console")
        .on(context.on_change(|page, _| page.toggle_workbench()))
}

fn controls(context: &RunContext, page: &PageState) -> Html {
    html! {
        <>
            if page.playback.step().is_some() { { to_lesson(context) } }
            <p class="crumbs"></p>
            { transport::view(&page.playback, &context.dispatch::<ClockNodes>().get(), &context.on_intent()) }
        </>
    }
}

/// Renders the buttons at the right end of the header, in a lesson and in the workbench.
fn actions(context: &RunContext, page: &PageState) -> Html {
    let is_lesson = page.playback.is_lesson();
    let square = if is_lesson { "ghost square" } else { "quiet square" };
    let (class, title) = if is_lesson {
        ("ghost share", "A link to this step, a task, a QR code")
    } else {
        ("quiet share", "A link to exactly this run, a task, a QR code")
    };
    let share = button(class, "share")
        .label("Share")
        .title(title)
        .on(context.callback(|context, _| hand_out(context)))
        .html(with_icon(Icon::Link, "Share"));
    let theme = html! { <ThemeButton class={square} on_change={context.callback(|context, ()| context.redraw())} /> };
    let legend = html! {
        <button
            type="button"
            class={if is_lesson { "ghost legend-button" } else { square }}
            data-testid="help"
            aria-haspopup="dialog"
            aria-label="Legend"
            title="Marks and keyboard (?)"
            onclick={context.callback(|context, _| legend::open(context))}
        >
            { icon_svg(Icon::Help) }
            if is_lesson { <span>{ "Legend" }</span> }
        </button>
    };
    let more = button(format!("{square} more-button"), "more")
        .label("More")
        .title("Present, print, export")
        // `None`: the button does not say whether its menu is open.
        .menu(None)
        .on(open_menu(context, MenuKind::More))
        .icon(Icon::More);
    if address::is_live() || page.is_interview() {
        // The other buttons need a run that can be replayed, and an interview candidate needs none of them.
        html! { <>{ theme }{ legend }</> }
    } else if !is_lesson {
        // The button *Workbench* is shown as pressed, and leads back to the stage.
        let close = workbench(context, "quiet square").pressed(true).label("Workbench");
        html! {
            <>
                { compare(context, page.playback.is_comparing()) }{ share }{ theme }{ legend }{ more }
                if page.has_stage() { { close.icon(Icon::Tools) } }
            </>
        }
    } else {
        // A lesson hides the other buttons behind *Tools*.
        let has_tools = page.layout.has_lesson_tools;
        let tools = button(if has_tools { "ghost square" } else { "ghost tools" }, "lesson-tools")
            .label("Tools")
            .title("Views, timeline, legend, sharing and theme")
            .pressed(has_tools)
            .on(context.on_change(|page, _| page.toggle_lesson_tools()));
        let tools = match has_tools {
            true => tools.icon(Icon::Tools),
            false => tools.html(with_icon(Icon::Tools, "Tools")),
        };
        html! { <>if has_tools { { legend }{ share }{ theme }{ more } }{ tools }{ try_it(context) }</> }
    }
}

/// Renders the button *Compare*, which opens the menu of comparisons, or ends the current one.
fn compare(context: &RunContext, is_comparing: bool) -> Html {
    let title = if is_comparing {
        "Stop comparing, and keep the left run"
    } else {
        "Play this run twice, with a change in one"
    };
    button("quiet compare", "compare")
        .pressed(is_comparing)
        .label("Compare: two runs side by side")
        .title(title)
        .on(match is_comparing {
            true => context.callback(|context, _| context.toggle_comparison()),
            false => open_menu(context, MenuKind::Compare),
        })
        .html(with_icon(Icon::Beside, "Compare"))
}

fn try_it(context: &RunContext) -> Html {
    let leave_lesson = context.on_change(|page, _| {
        page.try_it_yourself();
        page.layout.tab = PanelTab::Settings;
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    });
    button("quiet try", "lab")
        .title("Break this run, and repair it")
        .on(leave_lesson)
        .text("Try it yourself")
}

/// Opens the *Share* dialog. In the editor, first validates the draft and then shares it.
fn hand_out(context: &RunContext) {
    if context.read().playback.mode().is_editor() {
        editor::hand_out(context);
    } else {
        share::open(context, false);
    }
}
