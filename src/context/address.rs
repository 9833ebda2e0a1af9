//! Reads and writes the address bar. The URL fragment encodes the run.

use super::{Problems, SitePage, article, files};
use crate::browser::{file_text, home, prefers_reduced_motion};
use crate::store;
use partitura_engine::sim::Selection;
use partitura_exam::{ClassPage, plan_of};
use partitura_handbook::HandbookAddress;
use partitura_lesson::practice::{PathPage, PracticeAddress};
use partitura_lesson::{DEFAULT, EMPTY, Revision, STAGE, Scenario, Speed, ViewId, link_to_current};
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageTab;
use partitura_run::plan::free_mode::FREE_MODE;
use partitura_run::plan::link::{self, Link, LinkProblem, LinkedPage, MovedLink};
use partitura_run::plan::stored_tabs::StoredTabs;
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run};
use partitura_scene::lesson::live;
use partitura_store::ChallengeDesigns;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::js_sys::{decode_uri_component, encode_uri_component};

const SEARCH: &str = "#search;";

#[derive(Default)]
pub(super) struct OpenedLink {
    /// The opened run. `None` if the link could not be opened, and the previous run stays.
    pub(super) playback: Option<Playback>,
    pub(super) problems: Option<Problems>,
    pub(super) link_state: LinkedPage,
}

/// Whether the address names no run, so that the start page or a [`SitePage`] is shown.
pub(super) fn is_start() -> bool {
    fragment().len() <= 1 || is_calculator() || search_query().is_some() || site_page().is_some()
}

pub(super) fn site_page() -> Option<SitePage> {
    let fragment = fragment();
    let practice = PracticeAddress::parse(&fragment).map(SitePage::Practice);
    let handbook = HandbookAddress::parse(&fragment).map(SitePage::Handbook);
    let class = ClassPage::parse(&fragment).map(SitePage::Class);
    practice
        .or(handbook)
        .or(class)
        .or(PathPage::parse(&fragment).map(SitePage::Path))
}

/// Whether the URL is `#calculator`, which opens the sizing calculator over the start page.
pub fn is_calculator() -> bool {
    fragment() == "#calculator"
}

/// Removes `#calculator` from the URL, so that a link to it can open the calculator again.
pub fn leave_calculator() {
    if is_calculator() {
        replace("#");
    }
}

/// Returns the query of a URL such as `#search;hot%20key`, which opens the start page with the results.
pub fn search_query() -> Option<String> {
    let fragment = fragment();
    let query = fragment.strip_prefix(SEARCH)?;
    // A link that is cut off within an escape keeps its text.
    Some(decode_uri_component(query).map_or_else(|_| query.to_owned(), String::from))
}

/// Writes the query of the start page into the URL, so that a reload and Back return to its results.
pub fn write_search_query(query: &str) {
    match query.trim() {
        "" => replace(&home()),
        query => replace(&format!("{}{SEARCH}{}", home(), encode_uri_component(query))),
    }
}

/// Navigates to `fragment`, replacing the current history entry so that Back skips it.
pub fn redirect(fragment: &str) {
    let location = gloo::utils::window().location();
    let here = location.href().unwrap_or_default();
    let _ = location.replace(&format!("{}{fragment}", here.split('#').next().unwrap_or_default()));
}

/// Navigates to `fragment`, adding a history entry.
pub fn open_fragment(fragment: &str) {
    let _ = gloo::utils::window().location().set_hash(fragment);
}

/// Whether the address is that of the console, which the start page links to.
pub fn is_console() -> bool {
    fragment() == "#console"
}

/// Whether the address asks for the run of the server that has served the page: `#live`, or `#live;token=T`.
pub fn is_live() -> bool {
    link::cleaned(&fragment()).split(';').next() == Some("live")
}

/// Returns the access token in the URL, which a server requires from a page on another machine.
pub fn live_token() -> Option<String> {
    value_after("token=")
}

/// Returns the token of a read-only link. It stays in the address, so that the link can be passed on.
pub fn read_only_token() -> Option<String> {
    value_after("read-only=")
}

fn value_after(prefix: &str) -> Option<String> {
    link::cleaned(&fragment())
        .split(';')
        .find_map(|part| part.strip_prefix(prefix))
        .map(str::to_owned)
}

/// The link of the run that the address names.
fn run_fragment() -> String {
    if is_console() {
        // After 3 s of the run, the brokers have started.
        format!("#{};at=3", link_to_current(EMPTY))
    } else if is_live() {
        // A placeholder run, which stays paused and hidden until the server's run replaces it.
        format!("#{};at=0;room=system", link_to_current(EMPTY))
    } else {
        fragment()
    }
}

/// Returns the scenario that the URL needs. Load its file with [`load_lesson`] before calling anything else
/// in this module.
pub fn scenario() -> Revision {
    if is_start() {
        stage()
    } else {
        Link::scenario_of(&run_fragment())
    }
}

/// Today's revision of the stage's run.
fn stage() -> Revision {
    Revision::current(STAGE).expect("invariant scenario-is-valid: the stage is built in")
}

/// The run on the start page. Behind a [`SitePage`] it stops after its first seek, which warms the engine up.
pub fn live() -> Playback {
    let is_still = prefers_reduced_motion() || site_page().is_some();
    live::playback(built_in(stage()), is_still).expect("invariant start-page-plays: a test plays it")
}

/// The run after a move to an address that names none. A [`SitePage`] does not show it, so there it does not even seek.
pub(super) fn run_at_start() -> Playback {
    if site_page().is_some() {
        plain(stage()).without_scouts()
    } else {
        live()
    }
}

/// The playback of a lesson, unchanged. The lesson's file must be loaded.
fn plain(lesson: Revision) -> Playback {
    let plan = Plan::new(Rc::new(built_in(lesson)));
    Playback::new(Run::open(plan).expect("invariant scenario-is-valid: a built-in scenario can be played"))
}

fn built_in(lesson: Revision) -> Scenario {
    lesson
        .scenario()
        .expect("invariant scenario-is-valid: the scenario of the address is there")
}

/// Opens the link in the address bar. If it cannot be played, the open run stays. With `is_first` there is no open run
/// yet, so the unchanged scenario is the fallback.
pub(super) fn open(is_first: bool) -> OpenedLink {
    let otherwise = if is_first {
        "the lesson is shown as it comes."
    } else {
        "the run that was open stays."
    };
    let fragment = run_fragment();
    let (link, problems) = Link::parse(&fragment);
    let names_a_run = fragment.split([';', '#']).any(|part| part.starts_with("scenario="));
    let has_only_defaults = || link.scenario == DEFAULT && link == Link::from_scenario(&built_in(scenario()));
    let failed = |problems: Problems| OpenedLink {
        playback: is_first.then(|| plain(scenario())),
        problems: Some(problems),
        link_state: LinkedPage::default(),
    };

    // A damaged link opens as far as it can be read, unless nothing of it is left.
    if !problems.is_empty() && !names_a_run && has_only_defaults() {
        return failed(link_problems(&problems, &format!("It cannot be read: {otherwise}")));
    }
    match playback_of(&link, link.lesson()) {
        Ok(playback) => OpenedLink {
            // Even an intact link gets a notice if its lesson has moved or changed.
            problems: match problems.is_empty() {
                true => moved_lesson_notice(&fragment)
                    .or_else(|| files::left_out_notice(playback.run().scenario()))
                    .or_else(|| stale_changes_notice(playback.run().plan())),
                false => Some(link_problems(&problems, "The rest is open.")),
            },
            playback: Some(playback),
            link_state: LinkedPage {
                view_id: link.view_id.or_else(|| default_view(&link)),
                stage: link.stage,
                key: link.view_key,
                record: link.record,
                encoding: link.view_as,
                path: link.path,
                is_moment: link.at_us.is_some() && link.step.is_none(),
                is_summary: link.is_summary,
                origin: link.origin,
            },
        },
        Err(problem) => failed(Problems {
            lines: vec![problem],
            ..link_problems(&problems, &format!("It cannot be played: {otherwise}"))
        }),
    }
}

/// Returns the view of a link to the free mode that names neither a view nor a tab.
fn default_view(link: &Link) -> Option<ViewId> {
    if !link.is_free_mode() || link.stage.is_some() {
        None
    } else if link.scenario == STAGE {
        Some(ViewId::Flow)
    } else if let Some(tab) = StageTab::of_scenario(&link.scenario) {
        Some(tab.view())
    } else {
        link.at_us.is_none().then_some(ViewId::System)
    }
}

/// Builds the playback of a link, including the compared run if the link has one.
fn playback_of(link: &Link, scenario: Rc<Scenario>) -> Result<Playback, String> {
    let may_play = !prefers_reduced_motion();
    if let Some(tab) = link.bare_tab() {
        return Ok(Playback::of_tab(tab, stored_tabs(), may_play));
    }
    let plan = saved_design(link, &scenario).unwrap_or_else(|| link.plan(scenario.clone()));
    let mut playback = Playback::at(Run::open(plan)?, link.step, link.at_us).with_control(link.control);
    if link.origin.is_some() && playback.step().is_none() {
        // A run that starts from a file or a task (its origin) has no lesson step to set the speed, and its events are
        // seconds away.
        playback.execute(Intent::Speed(Speed::Permille(1_000)));
    }
    if link.selection != Selection::default() {
        playback.show(&link.selection);
    }
    if let Some(right) = link.right_plan(scenario) {
        playback = playback.with_right(right)?;
    }
    if link.is_free_mode() {
        playback.open_free_mode(link, may_play);
    }
    // A task or a file is not left for the user's own tabs.
    if link.origin.is_none() {
        playback = playback.with_tabs(stored_tabs(), may_play);
    }
    Ok(playback)
}

/// Returns the user's tabs of the stage. A page that is embedded in another shows the same to everyone.
fn stored_tabs() -> StoredTabs {
    if is_embedded() {
        StoredTabs::default()
    } else {
        store::read()
    }
}

/// Returns the user's design for a built-in challenge, if the link names nothing but that challenge.
fn saved_design(link: &Link, scenario: &Scenario) -> Option<Plan> {
    if scenario.challenge.is_none() || *link != Link::from_scenario(scenario) || is_embedded() {
        return None;
    }
    plan_of(&scenario.id, store::read::<ChallengeDesigns>().get(&scenario.id)?).ok()
}

/// Returns the notice for a link to a removed lesson, which says what it opens, and what it has lost.
fn moved_lesson_notice(fragment: &str) -> Option<Problems> {
    let moved = MovedLink::parse(fragment)?;
    Some(Problems {
        title: MovedLink::TITLE.to_owned(),
        outcome: moved.notice().unwrap_or_else(|| moved.redirect()),
        lines: Vec::new(),
    })
}

/// Returns the notice for a link whose changes name keys or partitions that its lesson no longer has.
fn stale_changes_notice(plan: &Plan) -> Option<Problems> {
    let lines = plan.unknown_targets();
    if lines.is_empty() || plan.scenario.steps.is_empty() {
        return None;
    }
    Some(Problems {
        title: "Some changes in this link do not apply.".to_owned(),
        outcome: "The lesson may have changed since the link was made. The rest is open.".to_owned(),
        lines,
    })
}

fn link_problems(problems: &[LinkProblem], outcome: &str) -> Problems {
    Problems {
        title: "This link is damaged, or made by another version.".to_owned(),
        outcome: outcome.to_owned(),
        lines: problems.iter().map(ToString::to_string).collect(),
    }
}

/// Writes a link into the address bar. If the run does not fit in a link, the stale link is removed, because it would
/// open another run. The dialog *Share* then explains why there is no link.
pub(super) fn write(link: &Link) {
    let wanted = link.to_fragment().map(|fragment| format!("#{fragment}"));
    if wanted.as_ref().is_ok_and(|wanted| *wanted == fragment()) {
        return;
    }
    replace(&wanted.unwrap_or_else(|_| home()));
    follow_with_folder();
}

pub(super) fn replace(address: &str) {
    let _ = gloo::utils::history().replace_state_with_url(&JsValue::NULL, "", Some(address));
}

/// Updates an article's URL path to match the current fragment, so that a copied URL does not show another lesson
/// first. If the start page is needed, reloads, because the HTML of an article does not contain it.
pub(super) fn follow_with_folder() {
    let document = gloo::utils::document();
    // An article is a page with its own folder, such as `lessons/ID/`. `own_fragment` is the fragment that the folder
    // stands for, or `None` outside an article.
    let article_fragment = article::own_fragment();
    if article_fragment.is_some() && !is_embedded() {
        replace(&article::address_of(&fragment()));
    }
    // The site's main HTML file contains the start page, so it never needs a reload.
    if document.get_element_by_id("start").is_some() {
        return;
    }
    // The path may have changed above, and `own_fragment` with it.
    if article_fragment != article::own_fragment() {
        // The title is still that of the article, which is no longer shown.
        document.set_title("Partitura");
    }
    if is_start() && site_page().is_none() {
        replace(&(home() + &fragment()));
        let _ = gloo::utils::window().location().reload();
    }
}

/// Whether the address has `?embed`.
pub(super) fn is_embedded() -> bool {
    let query = gloo::utils::window().location().search().unwrap_or_default();
    query
        .split(['?', '&'])
        .any(|part| part.split('=').next() == Some("embed"))
}

/// Adds a history entry, so that the browser can go back to the link of this moment.
pub fn push_current() {
    push(&gloo::utils::window().location().href().unwrap_or_default());
}

/// Adds a history entry without a link.
pub(super) fn push_without_link() {
    push(&home());
}

/// Adds a history entry, and loads nothing.
pub fn push(address: &str) {
    let _ = gloo::utils::history().push_state_with_url(&JsValue::NULL, "", Some(address));
}

/// Navigates to a lesson, adding a history entry. Returns `false` if the URL already has that fragment.
pub(super) fn go_to(scenario: &str, before_interview: bool) -> bool {
    let path = if before_interview { ";path=interview" } else { "" };
    let wanted = match scenario {
        STAGE => format!("#{FREE_MODE}"),
        _ => format!("#v1;scenario={scenario}{path}"),
    };
    fragment() != wanted && gloo::utils::window().location().set_hash(&wanted).is_ok()
}

pub(super) fn path() -> String {
    gloo::utils::window().location().pathname().unwrap_or_default()
}

/// Returns the URL fragment with its `#`, or an empty string. If the URL of an article has no fragment, returns the one
/// that its path implies.
pub fn fragment() -> String {
    let location = gloo::utils::window().location();
    match location.hash().unwrap_or_default() {
        hash if !hash.is_empty() || location.href().is_ok_and(|address| address.ends_with('#')) => hash,
        _ => article::own_fragment().unwrap_or_default(),
    }
}

/// Whether the lesson can be played without loading a file.
pub fn has_lesson(lesson: Revision) -> bool {
    lesson.scenario().is_some()
}

/// Loads the file of that lesson if necessary. Returns whether the lesson can be played.
pub async fn load_lesson(lesson: Revision) -> bool {
    if has_lesson(lesson) {
        return true;
    }
    let file = file_text(&lesson.path()).await;
    file.is_some_and(|file| lesson.load(&file))
}
