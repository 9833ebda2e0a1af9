//! The sections *What was read*, which lists the parsed brokers, topics and settings, and *Not checked*.

use super::input::receipt;
use super::parts::{Folded, section};
use super::store::{ClusterStore, SectionProps};
use crate::components::form::SelectField;
use partitura_advisor::SettingList;
use yew::prelude::*;
use yewdux::use_dispatch;

/// The list of topics is collapsed if it is longer than this.
const MAX_TOPICS: usize = 8;

#[partitura_component::component]
pub fn Known(SectionProps { report, .. }: &SectionProps) -> Html {
    let clients = &report.cluster.clients;
    let topics = report.state.topics.len();
    let on_profile = use_dispatch::<ClusterStore>().reduce_mut_callback_with(|store, profile: String| {
        // The field offers only profiles that exist.
        store.change(|session| _ = session.choose_profile(&profile));
    });
    let profiles: Vec<_> = clients
        .profiles()
        .into_iter()
        .map(|name| (name.clone(), name))
        .collect();
    let all_topics = {
        let report = report.clone();
        move |()| list(report.about_topics())
    };
    let receipts = {
        let report = report.clone();
        move |()| html! { <ul role="list" class="cluster-receipts">{ for report.receipts.iter().map(receipt) }</ul> }
    };
    let few_topics = report.about_topics().take(if topics > MAX_TOPICS { 0 } else { topics });
    let known = html! {
        <>
            if let Some(profile) = clients.profile() {
                <div class="stack-row cluster-choices">
                    <SelectField label="Profile" options={profiles} value={profile} on_choose={on_profile} />
                </div>
            }
            { list(report.about_brokers().into_iter().chain(few_topics)) }
            if topics > MAX_TOPICS { <Folded summary={format!("All {topics} topics")} inside={all_topics} /> }
            <Folded summary="The texts, one by one" inside={receipts} />
            <div class="cluster-settings">{ for report.setting_lists().iter().map(settings) }</div>
        </>
    };
    html! {
        <div class="cluster-columns">
            { section("What was read", known) }
            { section("Not checked", list(report.unchecked())) }
        </div>
    }
}

fn list(sentences: impl IntoIterator<Item = String>) -> Html {
    let item = |sentence| html! { <li>{ sentence }</li> };
    html! { <ul class="cluster-list">{ for sentences.into_iter().map(item) }</ul> }
}

fn settings(list: &SettingList) -> Html {
    let line = |setting: &partitura_advisor::KnownSetting| {
        let source = setting
            .source
            .as_ref()
            .map(|source| html! { <small>{ source }</small> });
        html! { <li><code>{ format!("{}={}", setting.name, setting.value) }</code>{ source }</li> }
    };
    html! { <div><h4>{ &list.owner }</h4><ul role="list">{ for list.settings.iter().map(line) }</ul></div> }
}
