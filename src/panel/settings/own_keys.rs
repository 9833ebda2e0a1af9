//! The field in which the user types or pastes keys for the records.

use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_format::counted;
use web_sys::HtmlTextAreaElement;
use yew::{Callback, Component, Context, Html, InputEvent, Properties, TargetCast, html};

/// Properties of the `OwnKeys` component.
#[derive(PartialEq, Properties)]
pub struct OwnKeysProps {
    /// The current keys, in the format of the setting.
    pub keys: String,
    /// The reason why the last change was rejected, if it was.
    pub problem: Option<String>,
    /// Called with the setting's name and the new keys.
    pub on_set: Callback<(&'static Setting, String)>,
}

/// Messages of the `OwnKeys` component.
pub enum OwnKeysMsg {
    /// The text has changed.
    Typed(String),
    /// The user applies the keys.
    Use,
}

/// The text field in which the user enters their own record keys.
pub struct OwnKeys {
    draft: Option<String>,
}

impl Component for OwnKeys {
    type Message = OwnKeysMsg;
    type Properties = OwnKeysProps;

    fn create(_ctx: &Context<Self>) -> Self {
        Self { draft: None }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &OwnKeysProps) -> bool {
        if ctx.props().keys != old.keys {
            self.draft = None;
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: OwnKeysMsg) -> bool {
        match msg {
            OwnKeysMsg::Typed(text) => self.draft = Some(text),
            OwnKeysMsg::Use => {
                if let Some(draft) = &self.draft {
                    ctx.props().on_set.emit((Setting::OWN_KEYS, draft.clone()));
                }
            }
        }
        true
    }

    /// Renders the text area for the user's own keys, their count, and the button that applies them. A draft, which is
    /// text that is typed but not applied, hides the keys in use.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        // The setting separates its keys with commas, or ends each with a newline if a key contains a comma.
        let in_use = if props.keys.ends_with('\n') {
            props.keys.clone()
        } else {
            props.keys.replace(',', "\n")
        };
        let shown = self.draft.as_ref().unwrap_or(&in_use);
        let (count, problem) = match count(shown) {
            Ok(count) => (
                counted(count as u64, "key"),
                // The reason for the last rejection is shown only while there is a draft.
                self.draft.as_ref().and(props.problem.clone()),
            ),
            Err(problem) => (String::new(), Some(problem)),
        };
        let link = ctx.link();
        let typed = |event: InputEvent| OwnKeysMsg::Typed(event.target_unchecked_into::<HtmlTextAreaElement>().value());
        html! {
            <div class="form">
                <label>
                    { "Your own keys, one per line or with commas" }
                    <textarea
                        class="field mono"
                        rows="4"
                        autocorrect="off"
                        spellcheck="false"
                        autocapitalize="off"
                        data-testid="own-keys"
                        aria-invalid={problem.is_some().then_some("true")}
                        aria-describedby="own-keys-problem"
                        placeholder="match-7"
                        value={shown.clone()}
                        oninput={link.callback(typed)}
                    />
                </label>
                <div class="form-foot">
                    <span class="tabular" data-testid="own-keys-count">{ count }</span>
                    <button
                        type="button"
                        class="quiet"
                        data-testid="own-keys-use"
                        disabled={self.draft.is_none() || problem.is_some()}
                        onclick={link.callback(|_| OwnKeysMsg::Use)}
                    >
                        { "Use these keys" }
                    </button>
                </div>
                <p
                    class="field-problem"
                    id="own-keys-problem"
                    role="alert"
                    hidden={problem.is_none()}
                >
                    { problem.unwrap_or_default() }
                </p>
            </div>
        }
    }
}

fn count(text: &str) -> Result<usize, String> {
    let setting = Setting::OWN_KEYS;
    match setting.command(text)? {
        Command::Keys(keys) if keys.is_empty() => Err("Enter a key.".to_owned()),
        Command::Keys(keys) => Ok(keys.len()),
        _ => Ok(0),
    }
}
