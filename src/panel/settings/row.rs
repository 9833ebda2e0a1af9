//! The row of one setting: its name, its input controls, and details such as its range and default.

use crate::components::icon::{Icon, icon_svg};
use crate::components::term::Term;
use partitura_engine::base::Micros;
use partitura_engine::setup::{Setting, SettingKind};
use partitura_format::shortened;
use partitura_run::Side;
use partitura_run::plan::live_change::ChangeEffect;
use partitura_scene::compare::differs::Difference;
use partitura_scene::panel::scale::{MAX_POSITION, Scale};
use partitura_scene::panel::setting_forms::{Forms, example_of, forms_of, index_of};
use partitura_scene::panel::settings::Values;
use std::rc::Rc;
use web_sys::{Event, HtmlInputElement, HtmlSelectElement};
use yew::{Callback, Component, Context, Html, InputEvent, NodeRef, Properties, TargetCast, classes, html};

/// Properties of the `SettingRow` component.
#[derive(PartialEq, Properties)]
pub struct SettingRowProps {
    pub setting: &'static Setting,
    /// The current value.
    pub value: String,
    /// The value in the scenario.
    pub original: String,
    /// The values of all settings. When another setting changes, the row drops a draft that was rejected.
    pub values: Rc<Values>,
    /// The reason why the last change was rejected, if it was.
    pub problem: Option<String>,
    /// Whether the current step of the lesson points at this setting.
    pub pointed: bool,
    /// Called with the setting's name and its new value.
    pub on_set: Callback<(&'static Setting, String)>,
    /// Both values, if two runs are compared and the values differ.
    pub differs: Option<Difference>,
    /// Called when the user applies the value of one side to both runs.
    pub on_alike: Callback<(&'static str, Side)>,
}

/// Messages of the `SettingRow` component.
pub enum SettingRowMsg {
    /// The user is typing or dragging. The value is not applied yet.
    Draft(String),
    /// The user has confirmed the value.
    Commit(String),
}

/// The component that shows and edits one setting.
pub struct SettingRow {
    /// The text in the field while it differs from the current value.
    draft: Option<String>,
    /// Whether the user has confirmed the draft.
    is_committed: bool,
    /// The setting's drop-down list, if it has one.
    select: NodeRef,
}

impl Component for SettingRow {
    type Message = SettingRowMsg;
    type Properties = SettingRowProps;

    fn create(_ctx: &Context<Self>) -> Self {
        Self {
            draft: None,
            is_committed: false,
            select: NodeRef::default(),
        }
    }

    /// Syncs the drop-down list with the value, because the `selected` attribute has no effect once the user has chosen
    /// an option.
    fn rendered(&mut self, _ctx: &Context<Self>, _first_render: bool) {
        let Some(select) = self.select.cast::<HtmlSelectElement>() else {
            return;
        };
        let is_selected = |index: &u32| {
            select
                .item(*index)
                .is_some_and(|option| option.has_attribute("selected"))
        };
        if let Some(index) = (0..select.length()).find(is_selected) {
            select.set_selected_index(index.cast_signed());
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &SettingRowProps) -> bool {
        let props = ctx.props();
        let other_applied = props.values.now != old.values.now || props.values.seed != old.values.seed;
        if props.value != old.value || (self.is_committed && other_applied) {
            self.draft = None;
        }
        true
    }

    /// Keeps what the user types as a draft, and applies it once it is committed and valid.
    fn update(&mut self, ctx: &Context<Self>, msg: SettingRowMsg) -> bool {
        let props = ctx.props();
        match msg {
            SettingRowMsg::Draft(text) => {
                self.draft = Some(text);
                self.is_committed = false;
            }
            // The value is the current one, perhaps spelled differently, so there is nothing to set.
            SettingRowMsg::Commit(text) if props.setting.canonical(&text).is_ok_and(|text| text == props.value) => {
                self.draft = None;
            }
            SettingRowMsg::Commit(text) => {
                // The draft stays until the new value arrives in the props. A rejected one stays in the field.
                self.draft = Some(text.clone());
                self.is_committed = true;
                if props.setting.canonical(&text).is_ok() {
                    props.on_set.emit((props.setting, text));
                }
            }
        }
        true
    }

    /// Renders the setting with its draft or else its value, and the reason if that is invalid or was rejected.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let setting = props.setting;
        let shown = self.draft.as_ref().unwrap_or(&props.value);
        let problem = match setting.canonical(shown) {
            Err(_) if shown.trim().is_empty() => Some(nothing_typed(setting)),
            Err(error) => Some(error.to_string()),
            // The text is valid by itself, but the run may have rejected it. That matters only while it is shown.
            Ok(_) => self.draft.as_ref().and(props.problem.clone()),
        };
        let changed = if props.value == props.original { "" } else { "changed" };
        let pointed = if props.pointed { "pointed" } else { "" };
        let class = classes!("setting", changed, pointed);
        let id = format!("setting-{}", setting.name.replace('.', "-"));
        html! {
            <div {class}>
                { self.control(ctx, &id, shown, problem.is_some()) }
                { facts(props) }
                // If two runs are compared and their values differ, this shows both.
                { sides(props.differs.as_ref(), &props.on_alike) }
                if let Some(problem) = problem {
                    <p class="field-problem" id={format!("{id}-problem")} role="alert">{ problem }</p>
                }
            </div>
        }
    }
}

/// Renders the setting's label with a tooltip. Only a real Kafka config gets the code font.
fn name_of(setting: &'static Setting) -> Html {
    let label = setting.label();
    if !setting.is_simulator_only() {
        return html! { <Term word={label} title={label} meaning={setting.about} code=true /> };
    }
    let meaning = format!(
        "{} Kafka has no such setting. Links and files call it {setting}.",
        setting.about
    );
    html! {
        <span class="simulator-only">
            <Term word={label} title={label} {meaning} />{ " " }<small>{ "simulator only" }</small>
        </span>
    }
}

impl SettingRow {
    /// Renders the name and the input of the setting. `shown` is the draft, or else the current value.
    fn control(&self, ctx: &Context<Self>, id: &str, shown: &str, is_invalid: bool) -> Html {
        let setting = ctx.props().setting;
        let name = name_of(setting);
        let line = |field: Html| {
            html! { <div class="setting-line"><span class="setting-name">{ name.clone() }</span>{ field }</div> }
        };
        // Some settings take one of several forms of value, which are offered in a drop-down list.
        if let Some(forms) = forms_of(setting) {
            return self.forms(ctx, id, forms, (shown, is_invalid), &line);
        }
        match setting.kind {
            SettingKind::Number { min, max } => html! {
                <>
                    { line(self.text_field(ctx, id, shown, is_invalid)) }
                    { self.slider(ctx, Scale { min, max }, shown.parse().unwrap_or(min), |n| n.to_string()) }
                </>
            },
            // A slider cannot show that a value is not set.
            SettingKind::Millis { is_optional: true, .. } => line(self.text_field(ctx, id, shown, is_invalid)),
            SettingKind::Millis { min_us, max_us, .. } => html! {
                <>
                    { line(self.text_field(ctx, id, shown, is_invalid)) }
                    // The slider moves in whole milliseconds, so it ignores the decimals of the value.
                    { self.slider(ctx, whole_millis(min_us, max_us), whole(shown), |n| n.to_string()) }
                </>
            },
            SettingKind::Choice(options) => line(self.choice(ctx, id, options, shown)),
            SettingKind::Switch => line(self.choice(ctx, id, &["false", "true"], shown)),
            SettingKind::Distribution => self.distribution(ctx, id, shown, &line),
            // A text value gets a line of its own, because it is useless when cut off.
            SettingKind::Keys | SettingKind::Name | SettingKind::Form(_) => html! {
                <>
                    { line(Html::default()) }
                    <div class="setting-form">{ self.text_field(ctx, id, shown, is_invalid) }</div>
                </>
            },
        }
    }

    /// Renders a drop-down list of the forms that the setting's value can take. A form with parameters also gets a text
    /// field. `line` puts the list beside the name of the setting.
    fn forms(
        &self,
        ctx: &Context<Self>,
        id: &str,
        forms: Forms,
        (shown, is_invalid): (&str, bool),
        line: &dyn Fn(Html) -> Html,
    ) -> Html {
        // A form is a pair of an example value and its label. Parameters follow a colon or a comma.
        let chosen_index = index_of(shown, forms);
        let (chosen_example, _) = forms[chosen_index];
        let has_parameters = chosen_example.contains([':', ',']);
        let on_change = ctx.link().callback(move |event: Event| {
            let chosen = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
            let form = usize::try_from(chosen)
                .ok()
                .and_then(|chosen_index| forms.get(chosen_index));
            SettingRowMsg::Commit(form.map_or("", |(example, _)| *example).to_owned())
        });
        let option = |(index, (_, label)): (usize, &(&str, &'static str))| {
            html! { <option selected={index == chosen_index}>{ *label }</option> }
        };
        html! {
            <>
                { line(html! {
                    <select
                        ref={&self.select}
                        class="field"
                        data-testid={id.to_owned()}
                        aria-label={ctx.props().setting.label()}
                        onchange={on_change}
                    >
                        { for forms.iter().enumerate().map(option) }
                    </select>
                }) }
                if has_parameters {
                    <div class="setting-form">{ self.text_field(ctx, &format!("{id}-text"), shown, is_invalid) }</div>
                }
            </>
        }
    }

    /// Renders a text field, for a number or any other typed value.
    fn text_field(&self, ctx: &Context<Self>, id: &str, shown: &str, is_invalid: bool) -> Html {
        let link = ctx.link();
        let setting = ctx.props().setting;
        let numeric = !matches!(
            setting.kind,
            SettingKind::Name | SettingKind::Keys | SettingKind::Form(_)
        );
        let is_optional = matches!(setting.kind, SettingKind::Millis { is_optional: true, .. });
        html! {
            <input
                class="field"
                type="text"
                inputmode={if numeric { "decimal" } else { "text" }}
                autocomplete="off"
                autocorrect="off"
                autocapitalize="off"
                spellcheck="false"
                placeholder={example_of(setting).or(is_optional.then_some("not set"))}
                data-testid={id.to_owned()}
                aria-label={setting.label()}
                aria-invalid={is_invalid.then_some("true")}
                // The row's error message has the id `<row id>-problem`. `id` is the row's id, with `-text` appended if
                // the field stands below a drop-down list.
                aria-describedby={is_invalid.then(|| format!("{}-problem", id.trim_end_matches("-text")))}
                value={shown.to_owned()}
                oninput={link.callback(|event: InputEvent| SettingRowMsg::Draft(text_of(&event)))}
                onchange={link.callback(|event: Event| SettingRowMsg::Commit(text_of(&event)))}
            />
        }
    }

    /// Renders a slider at `value`. `write` turns a value into the text of the setting.
    fn slider(&self, ctx: &Context<Self>, scale: Scale, value: u64, write: fn(u64) -> String) -> Html {
        let slider_value = move |slider: &HtmlInputElement| {
            let position = slider.value_as_number();
            let is_valid = position.is_finite() && position > 0.0;
            write(scale.value(if is_valid { position as u32 } else { 0 }))
        };
        let link = ctx.link();
        let position = scale.position(value);
        let commit =
            link.callback(move |event: Event| SettingRowMsg::Commit(slider_value(&event.target_unchecked_into())));
        // A touch that the system takes over has no `change` event.
        let cancel = match self.draft {
            Some(_) if !self.is_committed => commit.clone(),
            _ => Callback::noop(),
        };
        html! {
            <input
                type="range"
                min="0"
                max={MAX_POSITION.to_string()}
                step={scale.step().to_string()}
                value={position.to_string()}
                aria-label={ctx.props().setting.label()}
                aria-valuetext={write(value)}
                style={format!("--at: {:.1}%", f64::from(position) * 100.0 / f64::from(MAX_POSITION))}
                oninput={link.callback(move |event: InputEvent| SettingRowMsg::Draft(slider_value(&event.target_unchecked_into())))}
                onchange={commit}
                onpointercancel={cancel.reform(Event::from)}
                ontouchcancel={cancel.reform(Event::from)}
            />
        }
    }

    /// Renders the options as buttons side by side, or as a drop-down list if they are too long for that.
    fn choice(&self, ctx: &Context<Self>, id: &str, options: &'static [&'static str], shown: &str) -> Html {
        // Each option counts three extra letters for the gap beside it.
        let letters: usize = options.iter().map(|word| word.len() + 3).sum();
        if letters > MAX_LETTERS_SIDE_BY_SIDE {
            return self.list(ctx, id, options, shown);
        }
        let choice = |word: &&'static str| {
            let word = *word;
            html! {
                <button type="button" class="choice" aria-pressed={(word == shown).to_string()}
                    onclick={ctx.link().callback(move |_| SettingRowMsg::Commit(word.to_owned()))}>{ word }</button>
            }
        };
        html! {
            <div class="choices" role="group" aria-label={ctx.props().setting.label()} data-testid={id.to_owned()}>
                { for options.iter().map(choice) }
            </div>
        }
    }

    /// Renders a drop-down list, for choices that do not fit side by side.
    fn list(&self, ctx: &Context<Self>, id: &str, options: &'static [&'static str], shown: &str) -> Html {
        let on_change = ctx
            .link()
            .callback(|event: Event| SettingRowMsg::Commit(event.target_unchecked_into::<HtmlSelectElement>().value()));
        html! {
            <select
                ref={&self.select}
                class="field"
                data-testid={id.to_owned()}
                aria-label={ctx.props().setting.label()}
                onchange={on_change}
            >
                { for options.iter().map(|word| html! { <option selected={*word == shown}>{ *word }</option> }) }
            </select>
        }
    }

    /// Renders a drop-down list of key distributions. One hot key, written `hot:<percent>`, also gets a slider. `line`
    /// puts the list beside the name of the setting.
    fn distribution(&self, ctx: &Context<Self>, id: &str, shown: &str, line: &dyn Fn(Html) -> Html) -> Html {
        const OPTIONS: [(&str, &str); 7] = [
            ("uniform", "all equal"),
            ("zipf:0.5", "Zipf, s = 0.5"),
            ("zipf:1", "Zipf, s = 1"),
            ("zipf:1.5", "Zipf, s = 1.5"),
            ("zipf:2", "Zipf, s = 2"),
            ("hot", "one hot key"),
            ("weights", "your weights"),
        ];
        let hot = shown.strip_prefix("hot:");
        let selected = if hot.is_some() { "hot" } else { shown };
        let on_change = ctx.link().callback(|event: Event| {
            let word = event.target_unchecked_into::<HtmlSelectElement>().value();
            // A hot key starts with 60 % of the records, which the slider can then change.
            SettingRowMsg::Commit(if word == "hot" { "hot:60".to_owned() } else { word })
        });
        let option = |(value, label): &(&'static str, &'static str)| {
            html! { <option value={*value} selected={*value == selected}>{ *label }</option> }
        };
        html! {
            <>
                { line(html! {
                    <select
                        ref={&self.select}
                        class="field"
                        data-testid={id.to_owned()}
                        aria-label="How often each key is sent"
                        onchange={on_change}
                    >
                        { for OPTIONS.iter().map(option) }
                    </select>
                }) }
                if let Some(percent) = hot {
                    <div class="setting-line">
                        <span class="setting-note">{ "share of all records" }</span>
                        <span class="mono setting-unit" translate="no">{ percent.to_owned() }{ " %" }</span>
                    </div>
                    { self.slider(ctx, PERCENT, percent.parse().unwrap_or(0), |n| format!("hot:{n}")) }
                }
            </>
        }
    }
}

/// Maximum length of all choices in one line, in characters. Each choice counts three extra for the gap.
const MAX_LETTERS_SIDE_BY_SIDE: usize = 42;
const PERCENT: Scale = Scale { min: 0, max: 100 };

fn nothing_typed(setting: &Setting) -> String {
    format!("must be {}", setting.kind.allowed())
}

fn text_of(event: &Event) -> String {
    event.target_unchecked_into::<HtmlInputElement>().value()
}

/// Renders both values of a setting that differs, with buttons that apply one of them to both runs.
pub(super) fn sides(differs: Option<&Difference>, on_alike: &Callback<(&'static str, Side)>) -> Html {
    let Some(differs) = differs else {
        return Html::default();
    };
    let name = differs.name;
    let side = |side: Side, value: &str| {
        let value = if value.is_empty() { "none" } else { value };
        let label = format!("Set both: {name} as on the {}", side.word());
        html! {
            <div>
                <dt>{ side.word() }</dt>
                <dd>
                    <span class="mono" translate="no" title={value.to_owned()}>{ shortened(value, 26) }</span>
                    <button
                        type="button"
                        title={label.clone()}
                        aria-label={label}
                        onclick={on_alike.reform(move |_| (name, side))}
                    >
                        { "set both" }
                    </button>
                </dd>
            </div>
        }
    };
    html! {
        <dl class="setting-sides" data-testid={format!("differs-{}", name.replace('.', "-"))}>
            { side(Side::Left, &differs.left) }
            { side(Side::Right, &differs.right) }
        </dl>
    }
}

/// Renders the line below a setting: when a change takes effect, its range, its default, and the reset button.
fn facts(props: &SettingRowProps) -> Html {
    let setting = props.setting;
    let effect = props
        .values
        .effects
        .get(setting.name)
        .copied()
        .unwrap_or(ChangeEffect::NewRun);
    // The icon says whether the run carries on after a change, or may have to start again.
    let (class, icon) = match effect {
        ChangeEffect::Immediate | ChangeEffect::Redeployment => ("when live", Icon::Check),
        ChangeEffect::OnlyUpwards | ChangeEffect::NewRun => ("when", Icon::Replay),
    };
    let original = props.original.clone();
    let reset = props.on_set.reform(move |_| (setting, original.clone()));
    html! {
        <p class="setting-facts">
            <span {class}>{ icon_svg(icon) }{ effect.name() }</span>
            if matches!(setting.kind, SettingKind::Number { .. } | SettingKind::Millis { .. }) {
                <span>{ setting.kind.allowed().replace(" to ", "–") }</span>
            }
            if !matches!(setting.kind, SettingKind::Name | SettingKind::Keys | SettingKind::Form(_) | SettingKind::Distribution) {
                if setting.default().is_empty() {
                    <span>{ "not set by default" }</span>
                } else {
                    <span>{ "default " }{ setting.default() }</span>
                }
            }
            if props.value != props.original && !setting.is_live() {
                <button type="button" onclick={reset}>{ format!("reset to {}", props.original) }</button>
            }
        </p>
    }
}

fn whole_millis(min_us: Micros, max_us: Micros) -> Scale {
    Scale {
        min: min_us / 1000,
        max: max_us / 1000,
    }
}

/// Parses the integer part of a decimal number of milliseconds. Returns 0 if that part is not a number.
fn whole(text: &str) -> u64 {
    text.split('.').next().and_then(|whole| whole.parse().ok()).unwrap_or(0)
}
