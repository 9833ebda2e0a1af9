//! The root of the page: it provides the run, starts the frame loop, and renders the top-level components.

mod address_bar;
mod back_bar;
mod double_tap;
mod file_field;
mod frame_banner;
mod frames;
mod header;
mod menus;
mod more;
mod notices;
mod page;
mod paper;
mod recovery;
mod shortcuts;
mod store_banner;
mod translation;

use crate::board::CardPortal;
use crate::browser::{announce, handle_panics, reserve_memory};
use crate::challenge::use_design_saving;
use crate::class;
use crate::components::theme::{SystemWatch, Theme};
use crate::console::Console;
use crate::context::{Pace, RunProvider, SitePage, address, use_run};
use crate::dialogs::embed::EmbedDialog;
use crate::dialogs::export::ExportDialog;
use crate::dialogs::import_cluster::ImportDialog;
use crate::dialogs::legend::Legend;
use crate::dialogs::real_kafka::RealKafkaDialog;
use crate::dialogs::share::ShareDialog;
use crate::dialogs::sizing::SizingDialog;
use crate::handbook::Handbook;
use crate::interview::InterviewPath;
use crate::lesson::editor::use_editor;
use crate::lesson::takeover::Takeover;
use crate::live::{Connection, RealRecordDialog};
use crate::practice::Practice;
use crate::search::SearchDialog;
use crate::slides::SlideWindow;
use crate::start::{StartPage, StartParts};
use crate::store::{self, use_store_events};
use address_bar::AddressBar;
use file_field::FileField;
use frames::Frames;
use menus::Menus;
use notices::{Banner, Toast};
use page::Page;
use paper::Paper;
use recovery::use_recovery;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::YewduxRoot;

/// The approximate memory that a busy lesson needs.
const LESSON_BYTES: usize = 32_000_000;

/// Replaces the loading page by the app.
pub fn mount() {
    handle_panics();
    translation::watch();
    store::open();
    // The store may have upgraded what the start page shows.
    announce("progress-changed");
    Theme::stored().apply();
    // Growing the wasm memory once is much faster than growing it by 64 KB at a time.
    reserve_memory(LESSON_BYTES);
    spawn_local(async {
        // The start page stays usable meanwhile, so the URL may name another lesson by the time the first has loaded.
        while !address::has_lesson(address::scenario()) {
            if !address::load_lesson(address::scenario()).await {
                // There is nothing to show yet, so `static/boot.js` reports it.
                announce("lesson-missing");
                return;
            }
        }
        match gloo::utils::document().get_element_by_id("app") {
            Some(root) => yew::Renderer::<Root>::with_root(root).render(),
            None => yew::Renderer::<Root>::new().render(),
        };
    });
}

#[partitura_component::component]
fn Root() -> Html {
    html! { <YewduxRoot><RunProvider><App /></RunProvider></YewduxRoot> }
}

/// Renders the open page, either a run or a page of the site, and all dialogs. Also starts the frame loop and the
/// shortcuts.
#[partitura_component::component]
fn App() -> Html {
    let context = use_run(Pace::Still);
    use_effect_with(context.clone(), |context| {
        let on_system_theme = context.callback(|context, ()| {
            context.dispatch::<Theme>().get().apply();
            context.redraw();
        });
        let watch = SystemWatch::new(move || on_system_theme.emit(()));
        // The frame loop and the listeners each last until they are dropped.
        let kept = (
            Frames::start(context),
            crate::keyboard::listen(),
            shortcuts::listen(context),
            double_tap::guard(),
            watch,
        );
        move || drop(kept)
    });
    use_store_events();
    use_design_saving();
    use_editor();
    use_recovery();
    let layout = &context.read().layout;
    // `static/boot.js` sets the same attribute for the styles until the app is loaded.
    use_effect_with(layout.is_at_start, |is_at_start| {
        let screen = if *is_at_start { "start" } else { "run" };
        let _ = gloo::utils::document_element().set_attribute("data-place", screen);
        // The cleanup runs when the screen changes. On leaving the start page, it focuses the lesson's heading.
        let was_at_start = *is_at_start;
        move || {
            if was_at_start {
                // The lesson is on the page only after this update.
                gloo::timers::callback::Timeout::new(0, crate::lesson::announcement::focus_heading).forget();
            }
        }
    });
    html! {
        <>
            <Practice />
            if !layout.is_at_start {
                <Page /><Paper /><Menus /><Takeover />
            } else if let Some(SitePage::Handbook(address)) = layout.site_page() {
                <Handbook address={address.clone()} />
            } else if let Some(SitePage::Path(page)) = layout.site_page() {
                <InterviewPath page={*page} />
            } else if let Some(SitePage::Class(page)) = layout.site_page() {
                { class::view(page) }
            } else if layout.shows_start_page() {
                <StartPage />
            }
            // Yew never removes the listeners of a portal, so these two stay mounted.
            <StartParts /><CardPortal />
            <FileField />
            <Banner />
            <Toast />
            <Legend />
            <SearchDialog />
            <ShareDialog />
            <SizingDialog />
            <ImportDialog />
            <ExportDialog />
            <RealKafkaDialog />
            <EmbedDialog />
            if !address::is_live() { <Console /> }
            <Connection />
            <RealRecordDialog />
            <AddressBar />
            if layout.is_presenting { <SlideWindow /> }
        </>
    }
}
