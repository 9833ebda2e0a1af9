//! A hook that follows the size of an element.

use wasm_bindgen::prelude::*;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The size of an element in whole pixels; `None` until it is known.
#[hook]
pub fn use_size(element: NodeRef) -> Option<(f64, f64)> {
    let size = use_state_eq(|| None);
    let found = size.clone();
    use_effect_with((), move |()| {
        let watched = element.cast::<Element>();
        let measured = watched.clone();
        let on_resize = Closure::<dyn FnMut()>::new(move || {
            if let Some(element) = &measured {
                let width = element.client_width();
                let height = element.client_height();
                // A hidden element measures 0, and keeps its last size.
                if width > 0 && height > 0 {
                    found.set(Some((f64::from(width), f64::from(height))));
                }
            }
        });
        let observer = ResizeObserver::new(on_resize.as_ref().unchecked_ref()).ok();
        if let (Some(observer), Some(element)) = (&observer, &watched) {
            observer.observe(element);
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            // The cleanup owns the closure, so that it lives for as long as the observer may call it.
            drop(on_resize);
        }
    });
    *size
}
