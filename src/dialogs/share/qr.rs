//! The QR code of a link: small in the dialog, and as high as the screen for a class.

use crate::browser::is_local_file;
use crate::components::button::button;
use crate::components::dialog::Dialog;
use crate::components::form::{note, warning};
use partitura_run::plan::handout::{QrPicture, QrReach};
use partitura_run::plan::link::Task;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct QrOfferProps {
    pub link: AttrValue,
    /// The task that is projected beside the QR code.
    pub task: Task,
}

/// Shows the QR code of a link, or explains why there is none.
#[partitura_component::component]
pub fn QrOffer(QrOfferProps { link, task }: &QrOfferProps) -> Html {
    let is_projected = use_state(|| false);
    let picture = use_memo(link.clone(), |link| QrPicture::new(link));
    if is_local_file() {
        return note(
            "This page is a file on your computer, so others cannot open its links. Hand out the lesson as a file.",
        );
    }
    let only_here = local_address_warning();
    let Some(picture) = &*picture else {
        let length = link.len();
        let max_bytes = QrPicture::MAX_BYTES;
        let why = format!("It has {length} characters, and the largest code holds {max_bytes}.");
        return html! {
            <>
                <h3>{ "Too long for a QR code" }</h3>
                { note(format!("The link works. {why} Send the link, or hand out the file.")) }
                { only_here }
            </>
        };
    };
    let reach = match picture.reach {
        QrReach::BackRow => None,
        QrReach::WithZoom => Some(note("The link is long: the back row has to zoom in on the code.")),
    };
    let title = if task.title.is_empty() {
        "Scan to open the run"
    } else {
        &task.title
    };
    let project = Callback::from({
        let is_projected = is_projected.setter();
        move |is| is_projected.set(is)
    });
    let projected = html! {
        if *is_projected {
            <Dialog title={title.to_owned()} class="projected" on_close={project.reform(|()| false)}>
                { code(picture) }
                <p tabindex="0">{ &task.text }</p>
            </Dialog>
        }
    };
    html! {
        <>
            { code(picture) }
            { reach }
            { only_here }
            { button("quiet", "").on(project.reform(|_| true)).text("Project the code") }
            { projected }
        </>
    }
}

/// A warning, if others cannot open the address of this page.
pub fn local_address_warning() -> Option<Html> {
    let host = gloo::utils::window().location().hostname().unwrap_or_default();
    let is_local = is_local_file() || ["localhost", "127.0.0.1", "[::1]"].contains(&host.as_str());
    is_local.then(|| warning("This address works only on this computer. Publish the page for a class."))
}

/// Renders a QR code. It is black on white in both themes, because some scanners need that.
pub fn code(picture: &QrPicture) -> Html {
    let size = picture.size;
    html! {
        <svg class="qr" viewBox={format!("0 0 {size} {size}")} role="img" aria-label="QR code of the link">
            <path d={picture.path.clone()} />
        </svg>
    }
}
