/* Validators for the string values of fedcat.yaml. */
#ifndef FC_NODE_STATE_CONFIG_CONFIG_VALIDATORS_H
#define FC_NODE_STATE_CONFIG_CONFIG_VALIDATORS_H

/* The syntax that a setting's value must have. */
struct fc_config_form {
    bool (*is_valid)(const char *text);
    /* A description and an example for error messages, such as "an endpoint" and
     * "tcp://host:7400". */
    const char *description, *example;
};

extern const struct fc_config_form fc_config_form_listen, fc_config_form_announce,
    fc_config_form_network, fc_config_form_origin, fc_config_form_address, fc_config_form_url,
    fc_config_form_peer, fc_config_form_seed, fc_config_form_region, fc_config_form_hub,
    fc_config_form_thesaurus, fc_config_form_link, fc_config_form_email,
    fc_config_form_graph_prefix, fc_config_form_key;

#endif
