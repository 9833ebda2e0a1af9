//! The form that sends one record, and shows the partition of its key.

use crate::context::{Pace, use_run};
use partitura_engine::base::murmur2::{murmur2, to_positive};
use partitura_engine::sim::Command;
use partitura_format::{grouped, signed};
use partitura_scene::computation::stale_metadata;
use web_sys::{HtmlInputElement, HtmlSelectElement, SubmitEvent};
use yew::{Callback, Component, Context, Event, Html, InputEvent, Properties, TargetCast, html};

/// Properties of the `SendOfRun` component.
#[derive(PartialEq, Properties)]
pub struct SendOfRunProps {
    /// Whether the producers hash keys as Kafka's Java client does.
    pub hashes: bool,
    /// Called with the command that sends the record.
    pub on_act: Callback<Command>,
}

/// The form for the run in the panel. It follows the producer's metadata, which changes without any setting.
#[partitura_component::component]
pub fn SendOfRun(SendOfRunProps { hashes, on_act }: &SendOfRunProps) -> Html {
    let routing = use_run(Pace::Panel).read().panel_run().focus().key_routing();
    html! { <SendForm partitions={routing.partitions} stale={stale_metadata(routing)} {hashes} {on_act} /> }
}

/// Properties of the `SendForm` component.
#[derive(PartialEq, Properties)]
pub struct SendProps {
    /// The number of partitions that the producer knows.
    pub partitions: u16,
    /// The sentence that says so, if the topic has more.
    pub stale: Option<String>,
    /// Whether the producers hash keys as Kafka's Java client does.
    pub hashes: bool,
    /// Called with the command that sends the record.
    pub on_act: Callback<Command>,
}

/// Messages of the `SendForm` component.
pub enum SendMsg {
    /// The key has changed.
    Key(String),
    /// The value has changed.
    Value(String),
    /// The user has chosen a partition, or `None` for the partitioner's choice.
    Partition(Option<u16>),
    /// The user sends the record.
    Send,
}

/// The form in which the user enters one record and sends it.
#[derive(Default)]
pub struct SendForm {
    key: String,
    value: String,
    partition: Option<u16>,
}

/// Maximum length of a typed key or value, in bytes.
const MAX_BYTES: usize = 256;

impl Component for SendForm {
    type Message = SendMsg;
    type Properties = SendProps;

    fn create(_ctx: &Context<Self>) -> Self {
        Self::default()
    }

    /// Updates a field of the form, or sends the record if it is valid. An empty key means a record without a key.
    fn update(&mut self, ctx: &Context<Self>, msg: SendMsg) -> bool {
        match msg {
            SendMsg::Key(key) => self.key = key,
            SendMsg::Value(value) => self.value = value,
            SendMsg::Partition(partition) => self.partition = partition,
            SendMsg::Send => {
                if self.problem().is_none() {
                    let key = (!self.key.is_empty()).then(|| self.key.clone());
                    ctx.props().on_act.emit(Command::Send {
                        key,
                        value: self.value.clone(),
                        partition: self.partition,
                    });
                    self.value.clear();
                }
            }
        }
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &SendProps) -> bool {
        // The form outlives a change of the topic or of its partition count.
        if self.partition.is_some_and(|chosen| chosen >= ctx.props().partitions) {
            self.partition = None;
        }
        true
    }

    /// Renders the form that sends one record, with the partition that its key would get.
    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let text = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
        let on_submit = link.callback(|event: SubmitEvent| {
            event.prevent_default();
            SendMsg::Send
        });
        let problem = self.problem();
        html! {
            <form class="form" onsubmit={on_submit} aria-label="Send one record">
                <div class="form-row">
                    <label>{ "Key" }
                        <input
                            class="field mono"
                            type="text"
                            placeholder="no key"
                            autocomplete="off"
                            autocorrect="off"
                            spellcheck="false"
                            autocapitalize="off"
                            data-testid="send-key"
                            value={self.key.clone()}
                            oninput={link.callback(move |event| SendMsg::Key(text(event)))}
                        />
                    </label>
                    <label>{ "Value" }
                        <input
                            class="field"
                            type="text"
                            placeholder="Goal!"
                            autocorrect="off"
                            autocomplete="off"
                            data-testid="send-value"
                            value={self.value.clone()}
                            oninput={link.callback(move |event| SendMsg::Value(text(event)))}
                        />
                    </label>
                </div>
                <p class="computed mono" translate="no" data-testid="send-computed">{ self.computation(ctx.props()) }</p>
                if let Some(stale) = &ctx.props().stale { <p class="field-problem" data-testid="send-stale">{ stale }</p> }
                if let Some(problem) = &problem { <p class="field-problem" role="alert">{ problem.clone() }</p> }
                <div class="form-foot">
                    { self.partitions(ctx) }
                    <button
                        type="submit"
                        class="quiet"
                        data-testid="send"
                        disabled={problem.is_some()}
                    >
                        { "Send it" }
                    </button>
                </div>
            </form>
        }
    }
}

impl SendForm {
    /// Returns why the record cannot be sent: its key or value is too long, or has a control character.
    fn problem(&self) -> Option<String> {
        let too_long = |what: &str, text: &str| {
            (text.len() > MAX_BYTES)
                .then(|| format!("The {what} is too long: {} bytes of at most {MAX_BYTES}.", text.len()))
        };
        let control = |what: &str, text: &str| {
            text.chars()
                .any(char::is_control)
                .then(|| format!("The {what} has a character that cannot be shown."))
        };
        too_long("key", &self.key)
            .or_else(|| too_long("value", &self.value))
            .or_else(|| control("key", &self.key))
            .or_else(|| control("value", &self.value))
    }

    /// Renders the choice of partition: the partitioner's, or one set in the record (`ProducerRecord.partition`).
    fn partitions(&self, ctx: &Context<Self>) -> Html {
        let on_change = ctx.link().callback(|event: Event| {
            let chosen = event.target_unchecked_into::<HtmlSelectElement>().value();
            SendMsg::Partition(chosen.parse().ok())
        });
        html! {
            <select class="field" aria-label="Partition" data-testid="send-partition" onchange={on_change}>
                <option value="" selected={self.partition.is_none()}>{ "by partitioner" }</option>
                { for (0..ctx.props().partitions).map(|partition| html! {
                    <option value={partition.to_string()} selected={self.partition == Some(partition)}>{ "to P" }{ partition }</option>
                }) }
            </select>
        }
    }

    /// Renders how the record gets its partition. For a key that is hashed, that is the calculation of Kafka's default
    /// partitioner: `Utils.toPositive(Utils.murmur2(key)) % partitions`.
    fn computation(&self, props: &SendProps) -> Html {
        if let Some(partition) = self.partition {
            return html! { <>{ "chosen by you → " }<b>{ "P" }{ partition }</b></> };
        }
        if !props.hashes {
            return html! { "partitioner.class decides" };
        }
        if self.key.is_empty() {
            return html! { "no key: the sticky partitioner picks" };
        }
        let partitions = props.partitions;
        let hash = murmur2(self.key.as_bytes());
        let positive = to_positive(hash);
        let partition = positive % u32::from(partitions.max(1));
        let computed = grouped(u64::from(positive));
        let shown = signed(hash);
        let masked = if hash < 0 {
            format!(" & 0x7fffffff = {computed}")
        } else {
            String::new()
        };
        html! { <>{ format!("murmur2 = {shown}{masked} mod {partitions} → ") }<b>{ format!("P{partition}") }</b></> }
    }
}
