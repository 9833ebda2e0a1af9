//! Changes to the wasm that only help its compression. The instructions stay the same.

use std::convert::Infallible;
use wasm_bindgen_cli_support::Output;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{CodeSection, FunctionSection, Module};
use wasmparser::{CodeSectionReader, FunctionBody, FunctionSectionReader, Parser, Payload, TypeRef};

/// Numbers the functions that the wasm takes from `glue`. wasm-bindgen ends their names with a hash, which cannot be
/// compressed.
pub(crate) fn number_imports(output: &mut Output, glue: &mut String) {
    for (number, import) in output.wasm_mut().imports.iter_mut().enumerate() {
        let definition = format!("\n{}: function", import.name);
        if glue.matches(&import.name).count() == 1 && glue.contains(&definition) {
            import.name = number.to_string();
            *glue = glue.replace(&definition, &format!("\n{number}: function"));
        }
    }
}

/// Sorts the functions by their bytes, which puts similar ones together. A repeat takes fewer bits if the original is
/// near.
pub(crate) fn sort_functions(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    let (mut imported, mut bodies) = (0, Vec::new());
    for payload in Parser::new(0).parse_all(wasm) {
        match payload? {
            Payload::ImportSection(imports) => {
                for import in imports.into_imports() {
                    imported += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                }
            }
            Payload::CodeSectionEntry(body) => bodies.push(body.as_bytes()),
            _ => {}
        }
    }
    let mut places: Vec<usize> = (0..bodies.len()).collect();
    places.sort_by_key(|place| bodies[*place]);
    let mut indexes: Vec<u32> = (0..).take(imported + places.len()).collect();
    for (new, old) in places.iter().enumerate() {
        indexes[imported + old] = (imported + new) as u32;
    }
    let mut sorted = Module::new();
    Order { places, indexes }.parse_core_module(&mut sorted, Parser::new(0), wasm)?;
    Ok(sorted.finish())
}

struct Order {
    /// The old places of the module's own functions, in the new order.
    places: Vec<usize>,
    /// The new index for each old one. Imported functions come first, and stay there.
    indexes: Vec<u32>,
}

impl Reencode for Order {
    type Error = Infallible;

    fn function_index(&mut self, old: u32) -> Result<u32, Error> {
        Ok(self.indexes[old as usize])
    }

    fn parse_function_section(&mut self, new: &mut FunctionSection, old: FunctionSectionReader) -> Result<(), Error> {
        let types: Vec<u32> = old.into_iter().collect::<Result<_, _>>()?;
        for place in &self.places {
            new.function(types[*place]);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, new: &mut CodeSection, old: CodeSectionReader) -> Result<(), Error> {
        let bodies: Vec<FunctionBody> = old.into_iter().collect::<Result<_, _>>()?;
        for place in self.places.clone() {
            self.parse_function_body(new, bodies[place].clone())?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{EntityType, Function, ImportSection, TypeSection};

    /// A module with one import. Each function has a type, a number that it is sorted by, and a function that it calls.
    fn module(functions: [(u32, i32, u32); 3]) -> Vec<u8> {
        let (mut types, mut imports) = (TypeSection::new(), ImportSection::new());
        types.ty().function([], []);
        types.ty().function([], []);
        imports.import("glue", "0", EntityType::Function(0));
        let (mut declared, mut code) = (FunctionSection::new(), CodeSection::new());
        for (kind, number, called) in functions {
            let mut function = Function::new([]);
            function.instructions().i32_const(number).drop().call(called).end();
            declared.function(kind);
            code.function(&function);
        }
        let mut module = Module::new();
        module.section(&types).section(&imports);
        module.section(&declared).section(&code);
        module.finish()
    }

    #[test]
    fn sorted_functions_keep_their_types_and_their_calls() {
        let sorted = sort_functions(&module([(1, 30, 2), (0, 10, 0), (0, 20, 1)])).unwrap();
        assert_eq!(sorted, module([(0, 10, 0), (0, 20, 3), (1, 30, 1)]));
    }
}
