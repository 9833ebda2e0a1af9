//! The panel *Settings*: a search, the settings of the lesson, the most important ones, and all others below.

mod lesson;
mod own_keys;
mod row;
mod search;
mod send;

use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::components::topics;
use crate::context::{Pace, PanelTab, RunContext, use_run};
use own_keys::OwnKeys;
use partitura_engine::base::ShortMap;
use partitura_engine::setup::{PanelSection, Scope, Setting};
use partitura_engine::sim::Selection;
use partitura_format::{counted, shortened};
use partitura_lesson::ViewId;
use partitura_lesson::challenge::Challenge;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_run::controls::stage::StageTab;
use partitura_run::plan::definition::SEED;
use partitura_run::plan::live_change::ChangeEffect;
use partitura_scene::compare::differs::Difference;
use partitura_scene::panel::lesson_settings::LessonSettings;
use partitura_scene::panel::result::Trial;
use partitura_scene::panel::setting_search;
use partitura_scene::panel::setting_sections::{self as sections, Below};
use partitura_scene::panel::settings::{Values, notes};
use row::{SettingRow, sides};
use send::SendOfRun;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Event, HtmlElement, HtmlInputElement};
use yew::{
    Callback, Html, Properties, TargetCast, html, use_callback, use_effect_with, use_memo, use_state, use_state_eq,
};
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct SettingsState {
    /// The setting that was last requested to be shown, and a counter that tells repeated requests apart.
    sought: Option<(&'static str, u32)>,
    /// Whether the search field should get the focus.
    wants_search: bool,
}

/// Opens the panel for that topic and group, with the focus in its search.
pub fn search_settings(context: &RunContext, selection: Selection) {
    context.change(|page| {
        page.open_tab(PanelTab::Settings);
        page.execute(Intent::Show(selection));
    });
    context.dispatch().set(SettingsState {
        sought: None,
        wants_search: true,
    });
}

/// Opens the panel at that setting.
pub(super) fn show_setting(context: &RunContext, name: &'static str) {
    if context.read().playback.run().is_live() {
        return context.say(format!("To change it, start the server with --set {name}=VALUE."));
    }
    context.dispatch().reduce_mut(|state: &mut SettingsState| {
        state.sought = Some((name, state.sought.map_or(0, |(_, times)| times + 1)));
    });
    context.change(|page| page.open_tab(PanelTab::Settings));
}

/// The tab *Settings*. Reads the values from the run, and memoises them for the long list that shows them.
#[partitura_component::component]
pub(super) fn SettingsPanel() -> Html {
    let context = use_run(Pace::Panel);
    let (state, dispatch) = use_store::<SettingsState>();
    use_effect_with(state.wants_search, move |wants_search| {
        if *wants_search {
            crate::browser::focus(search::FIELD);
            dispatch.reduce_mut(|state| state.wants_search = false);
        }
    });
    let page = context.read();
    // Of two compared runs, this is the one that changes apply to, or the left one if they apply to both.
    let run = page.run(page.playback.on().shown());
    // Reading all values is slow, so it is done only when a counter or `version` says that they may have changed.
    let version = Values::version(run, page.playback.is_playing());
    let current = use_memo((page.counts, page.playback.run_number(), version), |_| {
        Values::from_run(run, page.playback.is_comparing())
    });
    // Keep the old `Rc` while the values are equal. With the same values and the same callback, the long list is not
    // drawn again.
    let values = (*use_memo(current, Rc::clone)).clone();
    // The settings that the lesson is about, and notes on the settings that do not apply as written.
    let lesson = use_memo((page.counts.intents, values.clone()), |_| LessonSettings::from_run(run));
    let notes = use_memo((page.counts.intents, values.clone()), |_| notes(run));
    let on_variant = use_callback(context.clone(), |trial, context| {
        super::result::try_with(context, trial);
    });
    let on_intent = use_callback(context.clone(), |intent, context| context.execute(intent));
    html! {
        <SettingsList
            view_id={page.layout.view}
            {values}
            {notes}
            {lesson}
            {on_variant}
            problems={Rc::new(page.playback.problems().clone())}
            pointed={context.shown(Side::Left).pointed.settings.clone()}
            sought={state.sought}
            differences={context.contrast().map(|contrast| contrast.differences)}
            {on_intent}
        />
    }
}

#[derive(PartialEq, Properties)]
struct SettingsListProps {
    /// The view on the screen. Its settings come first.
    pub view_id: ViewId,
    /// The values of all settings.
    pub values: Rc<Values>,
    /// The settings that do not apply as written.
    pub notes: Rc<Vec<String>>,
    /// The settings and variants of the lesson. They are listed first, and not repeated below.
    pub lesson: Rc<LessonSettings>,
    /// Plays a variant of the lesson.
    pub on_variant: Callback<Trial>,
    /// The reasons why changes were rejected, by setting name.
    pub problems: Rc<ShortMap<&'static str, String>>,
    /// The settings at which the current step points.
    pub pointed: Vec<&'static str>,
    /// The setting to scroll to, and a counter that makes repeated requests different.
    #[prop_or_default]
    pub sought: Option<(&'static str, u32)>,
    /// The differences between two compared runs. `None` if there is only one run.
    #[prop_or_default]
    pub differences: Option<Rc<[Difference]>>,
    /// Called with the user's action.
    pub on_intent: Callback<Intent>,
}

/// Lists the settings: the results of a search, those of a challenge's design, or else those of the stage and the open
/// view, and a collapsed list of all others.
#[partitura_component::component]
fn SettingsList(props: &SettingsListProps) -> Html {
    let shows_all = use_state(|| false);
    let query = use_state_eq(String::new);
    let on_query = {
        let query = query.setter();
        Callback::from(move |text| query.set(text))
    };
    let found = use_memo((*query).clone(), |query| setting_search::search(query));
    let is_searching = !query.trim().is_empty();
    let on_toggle = {
        let shows_all = shows_all.clone();
        Callback::from(move |event: Event| {
            shows_all.set(event.target_unchecked_into::<web_sys::Element>().has_attribute("open"));
        })
    };

    // Scroll to the setting that the user has asked for. If it is not on the page, expand the other settings. The
    // effect then runs again and finds it.
    use_effect_with((props.sought, *shows_all), {
        let shows_all = shows_all.clone();
        move |(sought, is_expanded)| {
            let Some((name, _)) = *sought else { return };
            if !show(name) && !*is_expanded {
                shows_all.set(true);
            }
        }
    });
    // Likewise, scroll to the setting that the lesson's step points at.
    use_effect_with((props.pointed.clone(), *shows_all), {
        let shows_all = shows_all.clone();
        move |(pointed, is_expanded)| {
            if !pointed.is_empty() && !scroll_to_pointed() && !*is_expanded {
                shows_all.set(true);
            }
        }
    });

    let on_set = props.on_intent.reform(|(setting, value)| Intent::Set(setting, value));
    // In a comparison, this gives both runs the value that a setting has on one side.
    let on_alike = props.on_intent.reform(|(name, side)| Intent::Alike(name, side));
    let row = |setting: &'static Setting| {
        let value = |values: &ShortMap<&'static str, String>| values.get(setting.name).cloned().unwrap_or_default();
        html! {
            <SettingRow
                key={setting.name}
                {setting}
                value={value(&props.values.now)}
                original={value(&props.values.original)}
                values={props.values.clone()}
                problem={props.problems.get(setting.name).cloned()}
                pointed={props.pointed.contains(&setting.name)}
                on_set={on_set.clone()}
                differs={difference(props, setting.name).cloned()}
                on_alike={on_alike.clone()}
            />
        }
    };
    // A setting that a challenge does not let the user choose is shown as text. The user's own keys take several lines,
    // which an ordinary row cannot show.
    let any_row = |setting: &'static Setting| {
        if props.values.is_design && !Challenge::lets_choose(setting) {
            given(setting, &props.values)
        } else if setting == Setting::OWN_KEYS {
            own_keys(props)
        } else {
            row(setting)
        }
    };
    let others = sections::others(props.view_id).filter_map(|(title, mut rest)| {
        rest.retain(|setting| !props.lesson.shown.contains(setting));
        (!rest.is_empty()).then_some((title, rest))
    });
    html! {
        <div class="panel-body settings" data-testid="settings">
            if props.values.changes > 0 { { change_summary(props) } }
            { search::field(&query, is_searching.then_some(found.len()), &on_query) }
            { topics::owners(&props.values) }
            { for props.notes.iter().map(|note| html! {
                <p class="setting-note" role="note" data-testid="setting-note">{ note }{ "." }</p>
            }) }
            if is_searching {
                { search::results(&query, &found, &any_row) }
            } else if props.values.is_design {
                <div class="setting-groups">{ for SCOPES.map(|scope| of_design(scope, &row)) }</div>
            } else {
                <div class="setting-groups">
                    { lesson::section(&props.lesson, &any_row, &props.on_variant, &props.on_intent) }
                    { for StageTab::ALL.map(|tab| of_stage(props, tab, &row)) }
                    { for sections::own(props.view_id).iter().map(|section| group(props, *section, &row)) }
                    <div class="setting-group" key="others">
                        <details open={*shows_all} ontoggle={on_toggle}>
                            <summary data-testid="all-settings">
                                { icon_svg(Icon::Chevron) }{ "All other settings" }
                            </summary>
                            if *shows_all {
                                <>{ for sections::ALWAYS.map(|section| group(props, section, &row)) }</>
                                { for others.map(|(title, rest)| html! {
                                    <><h4>{ title }</h4>{ for rest.into_iter().map(&row) }</>
                                }) }
                            }
                        </details>
                    </div>
                </div>
            }
        </div>
    }
}

/// Renders the settings of a tab of the stage, without those that the lesson lists.
fn of_stage(props: &SettingsListProps, tab: StageTab, row: &dyn Fn(&'static Setting) -> Html) -> Html {
    let is_new = |setting: &&'static Setting| !props.lesson.shown.contains(setting);
    let rows = Vec::from_iter(sections::of_stage(tab).iter().copied().filter(is_new));
    let has_weights = props
        .values
        .now
        .get(Setting::KEYS.name)
        .is_some_and(|keys| keys == "weights");
    // In a comparison, this gives both runs the keys of one side.
    let on_alike = props.on_intent.reform(|(name, side)| Intent::Alike(name, side));
    html! {
        <div class="setting-group" key={tab.id()} hidden={rows.is_empty() && tab != StageTab::Keys}>
            <h3>{ tab.title() }</h3>
            <>{ for rows.into_iter().map(row) }</>
            if tab == StageTab::Keys {
                if is_new(&Setting::OWN_KEYS) { { own_keys(props) } }
                if has_weights && is_new(&Setting::OWN_WEIGHTS) { { row(Setting::OWN_WEIGHTS) } }
                { sides(difference(props, Setting::OWN_KEYS.name), &on_alike) }
            }
        </div>
    }
}

/// Renders a section of settings, without those that the lesson or an earlier section lists. Empty if that leaves no
/// row, and the section has no form or button below its rows.
fn group(props: &SettingsListProps, section: PanelSection, row: &dyn Fn(&'static Setting) -> Html) -> Html {
    let extra = Below::for_section(section);
    let rows = sections::rows(section, props.view_id);
    let mut rows = rows.filter(|setting| !props.lesson.shown.contains(setting)).peekable();
    if rows.peek().is_none() && extra == Below::Nothing {
        return Html::default();
    }
    html! {
        <div class="setting-group" key={section.name()}>
            <h3>{ section.name() }</h3>
            { for rows.map(row) }
            { below(props, extra) }
        </div>
    }
}

const SCOPES: [(Scope, &str); 3] = [
    (Scope::Topic, "The topic and its producers"),
    (Scope::Group, "The group"),
    (Scope::Run, "The cluster"),
];

/// The settings that a challenge lets a design choose.
fn of_design((scope, title): (Scope, &'static str), row: &dyn Fn(&'static Setting) -> Html) -> Html {
    let own = Setting::all().filter(|setting| setting.scope() == scope && Challenge::lets_choose(setting));
    html! { <div class="setting-group" key={title}><h3>{ title }</h3><div>{ for own.map(row) }</div></div> }
}

fn given(setting: &'static Setting, values: &Values) -> Html {
    let value = values.now.get(setting.name).map_or("", |value| value.as_str());
    let text = format!(
        "{} = {}: the challenge gives it.",
        setting.label(),
        shortened(value, 40)
    );
    html! { <p class="setting-note" key={setting.name}>{ text }</p> }
}

/// A button that opens the system map, which is where topics are added.
#[partitura_component::component]
fn OpenBoardButton() -> Html {
    let context = use_run(Pace::Still);
    let open = button("quiet", "open-board").on(context.callback(|context, _| context.open_view(ViewId::System)));
    let is_there = context.read().layout.view == ViewId::System;
    html! { if !is_there { <p class="topic-buttons">{ open.text("Add a topic in the map") }</p> } }
}

/// Renders what a section has below its rows, such as a form or a button.
fn below(props: &SettingsListProps, below: Below) -> Html {
    let now = |setting: &Setting| props.values.now.get(setting.name).map_or("", |value| value.as_str());
    match below {
        Below::Nothing => Html::default(),
        Below::SendForm => {
            // The form can predict the partition only if the producer hashes keys as Kafka's Java client does.
            let hashes =
                now(Setting::PARTITIONER_CLASS) == "default" && now(Setting::PARTITIONER_IGNORE_KEYS) != "true";
            html! { <SendOfRun {hashes} on_act={props.on_intent.reform(Intent::Act)} /> }
        }
        Below::Topics => html! { <OpenBoardButton /> },
        Below::Seed => seed(props),
    }
}

fn own_keys(props: &SettingsListProps) -> Html {
    html! {
        <OwnKeys
            keys={props.values.now.get(Setting::OWN_KEYS.name).cloned().unwrap_or_default()}
            problem={props.problems.get(Setting::OWN_KEYS.name).cloned()}
            on_set={props.on_intent.reform(|(setting, value)| Intent::Set(setting, value))}
        />
    }
}

/// Moves the focus to a setting's field. Returns `false` if the setting is not on the page.
fn show(name: &str) -> bool {
    let row = format!("[data-testid=\"setting-{}\"]", name.replace('.', "-"));
    let found = gloo::utils::document().query_selector(&row).ok().flatten();
    let Some(row) = found else { return false };
    let inner = row.query_selector("button").ok().flatten();
    let field: HtmlElement = inner.unwrap_or(row).unchecked_into();
    field.scroll_into_view();
    field.focus().is_ok()
}

/// Scrolls only the panel, to the setting at which the current step points. Returns `false` if the
/// setting is not on the page.
fn scroll_to_pointed() -> bool {
    let Some(row) = gloo::utils::document()
        .query_selector(".panel-body .setting.pointed")
        .ok()
        .flatten()
    else {
        return false;
    };
    let Some(panel) = row.closest(".panel-body").ok().flatten() else {
        return false;
    };
    let row = row.get_bounding_client_rect();
    let bounds = panel.get_bounding_client_rect();
    if row.top() < bounds.top() || row.bottom() > bounds.bottom() {
        // The row ends up a third of the way down the panel.
        let to = row.top() - bounds.top() + f64::from(panel.scroll_top()) - bounds.height() / 3.0;
        panel.set_scroll_top(to.max(0.0) as i32);
    }
    true
}

/// Renders the number of settings that the user has changed, with a button that resets them all.
fn change_summary(props: &SettingsListProps) -> Html {
    let changes = counted(props.values.changes as u64, "change");
    html! {
        <p class="yours">
            <span>{ changes }</span>
            <button
                type="button"
                class="quiet"
                data-testid="forget"
                onclick={props.on_intent.reform(|_| Intent::Forget)}
            >
                { "Reset all" }
            </button>
        </p>
    }
}

/// Renders the row of the seed. In a comparison of two seeds, it also shows both, with buttons to use one for both
/// runs.
fn seed(props: &SettingsListProps) -> Html {
    let values = &props.values;
    let problem = props.problems.get(SEED).cloned();
    let on_change = props
        .on_intent
        .reform(|event: Event| Intent::SetSeed(event.target_unchecked_into::<HtmlInputElement>().value()));
    let set_to = |seed: u64| props.on_intent.reform(move |_| Intent::SetSeed(seed.to_string()));
    let next = values.seed.wrapping_add(1);
    html! {
        <div class={if values.seed == values.original_seed { "setting" } else { "setting changed" }}>
            <div class="setting-line">
                <label class="setting-name" for="setting-seed-field">{ "seed" }</label>
                <input
                    id="setting-seed-field"
                    class="field"
                    type="text"
                    inputmode="numeric"
                    autocomplete="off"
                    data-testid="setting-seed"
                    aria-invalid={problem.is_some().then_some("true")}
                    value={values.seed.to_string()}
                    onchange={on_change}
                />
            </div>
            <p class="setting-note">{ "The same seed gives the same run." }</p>
            <p class="setting-facts">
                <span class="when">{ icon_svg(Icon::Replay) }{ ChangeEffect::NewRun.name() }</span>
                <button type="button" onclick={set_to(next)}>{ "try another" }</button>
                if values.seed != values.original_seed {
                    <button type="button" onclick={set_to(values.original_seed)}>
                        { format!("reset to {}", values.original_seed) }
                    </button>
                }
            </p>
            { sides(difference(props, SEED), &props.on_intent.reform(|(name, side)| Intent::Alike(name, side))) }
            if let Some(problem) = problem { <p class="field-problem" role="alert">{ problem }</p> }
        </div>
    }
}

fn difference<'a>(props: &'a SettingsListProps, name: &str) -> Option<&'a Difference> {
    props
        .differences
        .as_ref()?
        .iter()
        .find(|difference| difference.name == name && difference.elsewhere.is_none())
}
