//! An `html!` with the syntax of Yew's, for a smaller download.
//!
//! Yew's macro writes code for each element. This one writes all fixed parts into one text, the template, and code only
//! for the values in braces. `src/ui/markup.rs` makes Yew's nodes from both.
//!
//! Each word of a template ends with a zero byte. Its first character says what it is:
//!
//! | word | meaning |
//! | --- | --- |
//! | `<li` | the start of an element, or of a fragment if it has no name |
//! | `>` | its end |
//! | `=role=tab` | a fixed attribute |
//! | `?title` | an attribute with the next value |
//! | `!` | the next value is a key, a reference, a listener, or the state of a field |
//! | `'Copy` | a fixed text |
//! | `_` | the next value is a child |
//! | `*` | the next value is a list of children |
//!
//! Dynamic tags, `for` loops without braces, keyed fragments and children of components are not supported. `yew::html!`
//! has them, and both macros can be mixed.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::ext::IdentExt as _;
use syn::parse::{ParseStream, Parser as _};
use syn::{Error, Expr, Ident, Lit, LitStr, Result, Token, braced, token};

/// Makes a `yew::Html` from markup.
#[proc_macro]
pub fn html(input: proc_macro::TokenStream) -> proc_macro::TokenStream {
    root.parse(input).unwrap_or_else(Error::into_compile_error).into()
}

/// Attributes that take a `bool`.
const FLAGS: &[&str] = &[
    "autofocus",
    "disabled",
    "hidden",
    "multiple",
    "open",
    "readonly",
    "required",
    "selected",
];

fn root(input: ParseStream) -> Result<TokenStream> {
    if input.is_empty() {
        return Ok(quote!(::yew::Html::default()));
    }
    let mut template = Template::default();
    if input.peek(Token![<]) || input.peek(Token![if]) || input.peek(token::Brace) {
        template.node(input)?;
    } else {
        template.expression(input)?;
    }
    Ok(template.code())
}

#[derive(Default)]
struct Template {
    words: String,
    /// One call of a method of `Markup` for each value.
    values: TokenStream,
}

impl Template {
    fn word(&mut self, kind: char, text: &str) {
        self.words += &format!("{kind}{text}\0");
    }

    fn value(&mut self, kind: char, name: &str, call: TokenStream) {
        self.word(kind, name);
        self.values.extend(call);
    }

    fn code(self) -> TokenStream {
        let Self { words, values } = self;
        quote!(crate::ui::markup::Markup::new() #values .fill(#words))
    }

    fn node(&mut self, input: ParseStream) -> Result<()> {
        if input.peek(Token![<]) {
            return self.element(input);
        }
        if input.peek(Token![if]) {
            let chosen = condition(input)?;
            self.value('_', "", quote!(.maybe(#chosen)));
            return Ok(());
        }
        let inside;
        braced!(inside in input);
        self.expression(&inside)
    }

    fn expression(&mut self, input: ParseStream) -> Result<()> {
        let is_list = input.parse::<Option<Token![for]>>()?.is_some();
        let value: TokenStream = input.parse()?;
        match literal(&value) {
            _ if is_list => self.value('*', "", quote!(.children(#value))),
            Some(text) => self.word('\'', &text),
            None => self.value('_', "", quote!(.child(#value))),
        }
        Ok(())
    }

    fn element(&mut self, input: ParseStream) -> Result<()> {
        let start = input.parse::<Token![<]>()?;
        let tag = name(input)?;
        if tag.starts_with(char::is_uppercase) {
            return self.component(&Ident::new(&tag, start.span), input);
        }
        self.word('<', &tag);
        while !(tag.is_empty() || input.peek(Token![>]) || input.peek(Token![/])) {
            self.attribute(&tag, input)?;
        }
        if input.parse::<Option<Token![/]>>()?.is_none() {
            input.parse::<Token![>]>()?;
            while !(input.is_empty() || input.peek(Token![<]) && input.peek2(Token![/])) {
                self.node(input)?;
            }
            let has_end = input.parse::<Token![<]>().is_ok() && input.parse::<Token![/]>().is_ok();
            if !has_end || name(input)? != tag {
                return Err(Error::new(start.span, format!("<{tag}> is not closed")));
            }
        }
        input.parse::<Token![>]>()?;
        self.word('>', "");
        Ok(())
    }

    /// Leaves a component to Yew's macro, which checks its properties.
    fn component(&mut self, name: &Ident, input: ParseStream) -> Result<()> {
        let mut rest = Vec::<proc_macro2::TokenTree>::new();
        while input.parse::<Option<Token![>]>>()?.is_none() {
            rest.push(input.parse()?);
        }
        self.value('_', "", quote!(.child(::yew::html!(<#name #(#rest)*>))));
        Ok(())
    }

    fn attribute(&mut self, tag: &str, input: ParseStream) -> Result<()> {
        let mut name = name(input)?;
        if !name.is_empty() {
            input.parse::<Token![=]>()?;
        }
        let value: TokenStream = if let Some(literal) = input.parse::<Option<Lit>>()? {
            quote!(#literal)
        } else {
            let inside;
            braced!(inside in input);
            inside.parse()?
        };
        // `{title}` is short for `title={title}`.
        if name.is_empty() {
            name = syn::parse2::<Ident>(value.clone())?.to_string();
        }
        match (name.as_str(), literal(&value)) {
            ("key", _) => self.value('!', "", quote!(.key(#value))),
            ("ref", _) => self.value('!', "", quote!(.node_ref(#value))),
            ("checked", _) => self.value('!', "", quote!(.checked(#value))),
            ("value", _) if matches!(tag, "input" | "textarea") => self.value('!', "", quote!(.attribute(#value))),
            (name, _) if name.starts_with("on") => {
                let event = format_ident!("{name}");
                self.value('!', "", quote!(.listener(::yew::html::#event::Wrapper::new, #value)));
            }
            (name, _) if FLAGS.contains(&name) => self.value('?', name, quote!(.flag(#name, #value))),
            (name, Some(text)) => self.word('=', &format!("{name}={text}")),
            ("class", None) => self.value('?', "class", quote!(.class(#value))),
            (name, None) => self.value('?', name, quote!(.attribute(#value))),
        }
        Ok(())
    }
}

/// Reads `if … { … } else …`, and returns code for an `Option<Html>`.
fn condition(input: ParseStream) -> Result<TokenStream> {
    input.parse::<Token![if]>()?;
    let test = Expr::parse_without_eager_brace(input)?;
    let then = branch(input)?;
    let otherwise = match input.parse::<Option<Token![else]>>()? {
        None => quote!(None),
        Some(_) if input.peek(Token![if]) => condition(input)?,
        Some(_) => branch(input)?,
    };
    Ok(quote!(if #test { #then } else { #otherwise }))
}

fn branch(input: ParseStream) -> Result<TokenStream> {
    let inside;
    braced!(inside in input);
    let mut fragment = Template::default();
    fragment.word('<', "");
    while !inside.is_empty() {
        fragment.node(&inside)?;
    }
    fragment.word('>', "");
    let code = fragment.code();
    Ok(quote!(Some(#code)))
}

/// Reads a name such as `aria-label`. Returns an empty text if there is none.
fn name(input: ParseStream) -> Result<String> {
    let mut name = String::new();
    while input.peek(Ident::peek_any) {
        name += &Ident::parse_any(input)?.to_string();
        if input.parse::<Option<Token![-]>>()?.is_none() {
            break;
        }
        name.push('-');
    }
    Ok(name)
}

/// Returns the text of a string literal, if a template can hold it.
fn literal(value: &TokenStream) -> Option<String> {
    let text = syn::parse2::<LitStr>(value.clone()).ok()?.value();
    (!text.contains('\0')).then_some(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the words with `|` after each, and the calls without spaces.
    fn compiled(markup: &str) -> Result<[String; 2]> {
        let mut template = Template::default();
        (|input: ParseStream| template.node(input)).parse_str(markup)?;
        Ok([
            template.words.replace('\0', "|"),
            template.values.to_string().replace(' ', ""),
        ])
    }

    #[test]
    fn fixed_parts_need_no_code() {
        let markup = r#"<p aria-label="a=b">{ "Hi" }<br /></p>"#;
        assert_eq!(compiled(markup).unwrap(), ["<p|=aria-label=a=b|'Hi|<br|>|>|", ""]);
    }

    #[test]
    fn values_keep_their_order() {
        let [words, calls] = compiled("<ul key={k} {title} hidden={h}>{ a }{ for b }</ul>").unwrap();
        assert_eq!(words, "<ul|!|?title|?hidden|_|*|>|");
        assert_eq!(
            calls,
            r#".key(k).attribute(title).flag("hidden",h).child(a).children(b)"#
        );
    }

    #[test]
    fn the_value_of_a_field_is_no_attribute() {
        assert_eq!(compiled("<input {value} />").unwrap()[0], "<input|!|>|");
        assert_eq!(compiled("<option {value} />").unwrap()[0], "<option|?value|>|");
    }

    #[test]
    fn an_element_must_be_closed() {
        for markup in ["<p><b></p>", "<b>"] {
            assert_eq!(compiled(markup).unwrap_err().to_string(), "<b> is not closed");
        }
    }
}
