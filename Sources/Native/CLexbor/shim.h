#if !__has_include(<lexbor/html/parser.h>)
#error "Lexbor is not installed; run scripts/install-lexbor.sh"
#endif

#include <lexbor/dom/interfaces/character_data.h>
#include <lexbor/dom/interfaces/element.h>
#include <lexbor/html/parser.h>

// The casts of Lexbor are macros, which Swift cannot import.

static inline lxb_dom_node_t *quorum_html_root(lxb_html_document_t *document) {
    return lxb_dom_interface_node(document);
}

static inline lxb_dom_element_t *quorum_html_element(lxb_dom_node_t *node) {
    return node->type == LXB_DOM_NODE_TYPE_ELEMENT ? lxb_dom_interface_element(node) : NULL;
}

static inline const lexbor_str_t *quorum_html_text(lxb_dom_node_t *node) {
    return node->type == LXB_DOM_NODE_TYPE_TEXT ? &lxb_dom_interface_character_data(node)->data : NULL;
}
