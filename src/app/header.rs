//! The top of the page. A lesson shows its question and the way to the lab; the lab adds tabs and the controls of time.

use super::{App, Msg};
use crate::browser::{announce, under};
use crate::components::button::button;
use crate::components::icon::{Icon, sign};
use crate::components::transport;
use crate::msg::MenuOf;
use partitura_run::playback::Playback;
use partitura_run::view_id::ViewId;
use yew::{Callback, Context, Html, MouseEvent, html};

impl App {
    pub(super) fn header(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let (link, lab, scenario) = (ctx.link(), self.look.lab, playback.run().scenario());
        let name = scenario.question.as_ref().filter(|_| !lab).unwrap_or(&scenario.title);
        let (title, label) = if lab {
            ("Other questions, and files", format!("{name}. Choose another question"))
        } else {
            ("Other questions", format!("Question: {name}. Choose another one"))
        };
        let walks = button("ghost lessons", "lessons")
            .title(title)
            .label(label)
            .menu(Some(self.lessons_open()));
        let walks = walks.on(link.callback(|event: MouseEvent| Msg::Menu(Some((MenuOf::Lessons, under(&event))))));
        html! {
            <header class={if lab { "top" } else { "top lesson-top" }}>
                <h1 class="brand"><a href="#" title="All questions" data-testid="home">{ sign(Icon::Logo) }<span>{ "Partitura" }</span></a></h1>
                { walks.html(html! { <><i>{ sign(Icon::Menu) }</i><span><b>{ name.clone() }</b>{ sign(Icon::Chevron) }</span></> }) }
                if lab { { self.controls(ctx, playback) } }
                <div class="actions">{ self.actions(ctx, playback) }</div>
            </header>
        }
    }

    fn controls(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let link = ctx.link();
        let view_id = |view_id: ViewId| {
            let choice = button("choice", format!("view-{}", view_id.name())).pressed(self.look.view_id == view_id);
            choice
                .on(link.callback(move |_| Msg::View(view_id)))
                .text(view_id.title())
        };
        let to_lesson = button("ghost to-lesson", "lesson").label("Back to the lesson");
        let to_lesson = to_lesson.on(link.callback(|_| Msg::Lab(false)));
        html! {
            <>
                <div class="views choices" role="group" aria-label="Views">{ for ViewId::ALL.map(view_id) }</div>
                if playback.step().is_some() {
                    { to_lesson.html(html! { <><span>{ "Back to the lesson" }</span><span class="short">{ "Lesson" }</span></> }) }
                }
                <p class="crumbs"></p>
                { transport::view(playback, &self.refs.clock, &link.callback(Msg::Intent)) }
            </>
        }
    }

    fn actions(&self, ctx: &Context<Self>, playback: &Playback) -> Html {
        let (link, lab, comparing) = (ctx.link(), self.look.lab, playback.is_comparing());
        let with_icon = |icon, text: &'static str| html! { <>{ sign(icon) }<span>{ text }</span></> };
        let compare = button("quiet compare", "compare")
            .pressed(comparing)
            .label("Compare: two runs side by side");
        let compare = compare.on(link.callback(|_| Msg::Compare(None))).title(if comparing {
            "Stop comparing, and keep the left run"
        } else {
            "Play this run twice, with a change in one"
        });
        let (class, title) = if lab {
            ("quiet share", "A link to exactly this run, a task, a QR code")
        } else {
            ("ghost share", "A link to this step, a task, a QR code")
        };
        let share = button(class, "share")
            .label("Share")
            .title(title)
            .on(link.callback(|_| Msg::Share));
        let share = share.html(with_icon(Icon::Link, "Share"));
        let theme = self.look.theme;
        let theme_label = format!("Theme: {}. Switch to {}", theme.name(), theme.next().name());
        let theme = html! {
            <button
                type="button"
                class={if lab { "quiet square" } else { "ghost square" }}
                data-testid="theme"
                data-theme-choice={theme.name()}
                title={theme_label.clone()}
                aria-label={theme_label}
                onclick={link.callback(move |_| Msg::Theme(theme.next()))}
            >
                { sign(theme.row().1) }
            </button>
        };
        let legend = html! {
            <button
                type="button"
                class={if lab { "quiet square" } else { "ghost legend-button" }}
                data-testid="help"
                aria-haspopup="dialog"
                aria-label="Legend"
                title="Marks and keyboard (?)"
                onclick={Callback::from(|_| announce("legend"))}
            >
                { sign(Icon::Help) }
                if !lab { <span>{ "Legend" }</span> }
            </button>
        };
        let more = button(if lab { "quiet square" } else { "ghost square" }, "more");
        let more = more.label("More").title("Present, print, export").menu(None);
        let more = more.on(link.callback(|event: MouseEvent| Msg::Menu(Some((MenuOf::MoreMenu, under(&event))))));
        let more = more.icon(Icon::More);
        if lab {
            return html! { <>{ compare.html(with_icon(Icon::Beside, "Compare")) }{ share }{ theme }{ legend }{ more }</> };
        }
        let to_lab = button("quiet try", "lab").title("Crash brokers, change settings, read every event");
        let to_lab = to_lab.on(link.callback(|_| Msg::Lab(true))).text("Try it yourself");
        html! { <>{ legend }{ share }{ theme }{ more }{ to_lab }</> }
    }
}
