//! Yew's `#[component]`, for components that always render at least one DOM node.
//!
//! Yew 0.23 panics with "failed to insert node before next sibling" if a component renders nothing while one of its
//! neighbours appears and the other one disappears (yewstack/yew#4092). Timing decides which changes share a render, so
//! the app has no empty components at all. Delete this crate once a Yew release includes the fix, yewstack/yew#4093.

use proc_macro::TokenStream;
use quote::quote;
use syn::visit_mut::{VisitMut, visit_expr_mut};
use syn::{Expr, ItemFn, parse_macro_input, parse_quote};

/// Declares a function component of the app. Whatever the function returns passes through the app's `never_empty`.
#[proc_macro_attribute]
pub fn component(_arguments: TokenStream, item: TokenStream) -> TokenStream {
    let function = with_wrapped_results(parse_macro_input!(item));
    quote!(#[::yew::component] #function).into()
}

fn with_wrapped_results(mut function: ItemFn) -> ItemFn {
    EarlyReturns.visit_block_mut(&mut function.block);
    let body = &function.block;
    *function.block = parse_quote!({ crate::components::never_empty(#body) });
    function
}

/// Wraps the value of each `return` that leaves the component.
struct EarlyReturns;

impl VisitMut for EarlyReturns {
    fn visit_expr_mut(&mut self, expression: &mut Expr) {
        match expression {
            Expr::Closure(_) | Expr::Async(_) => {}
            Expr::Return(early) => {
                let html = &early.expr;
                early.expr = Some(parse_quote!(crate::components::never_empty(#html)));
            }
            _ => visit_expr_mut(self, expression),
        }
    }

    fn visit_item_fn_mut(&mut self, _inner: &mut ItemFn) {}
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_result_of_the_component_is_wrapped_and_no_other() {
        let function = with_wrapped_results(parse_quote! {
            fn Toast() -> Html {
                let on_close = |_| return hide();
                let Some(text) = text else { return Html::default() };
                view(text, on_close)
            }
        });
        let expected = quote! {
            fn Toast() -> Html {
                crate::components::never_empty({
                    let on_close = |_| return hide();
                    let Some(text) = text else { return crate::components::never_empty(Html::default()) };
                    view(text, on_close)
                })
            }
        };
        assert_eq!(quote!(#function).to_string(), expected.to_string());
    }
}
